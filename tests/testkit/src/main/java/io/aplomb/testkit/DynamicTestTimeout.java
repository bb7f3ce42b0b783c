package io.aplomb.testkit;

import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.function.Executable;

/**
 * JUnit extension that applies the default timeout to each test of a {@code TestFactory}. JUnit
 * applies it only to the factory's method. The unit must be {@code s}, {@code m} or {@code h}.
 * Thread-safe.
 */
public final class DynamicTestTimeout implements InvocationInterceptor {
    @Override
    public void interceptDynamicTest(
            Invocation<@Nullable Void> invocation,
            DynamicTestInvocationContext test,
            ExtensionContext context)
            throws Throwable {
        Optional<String> limit =
                context.getConfigurationParameter(Timeout.DEFAULT_TIMEOUT_PROPERTY_NAME);
        Executable body = invocation::proceed;
        if (limit.isPresent()) {
            assertTimeoutPreemptively(Duration.parse("PT" + limit.get()), body);
        } else {
            body.execute();
        }
    }
}
