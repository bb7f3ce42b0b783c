package io.aplomb.balancer.expr;

import io.aplomb.balancer.expr.value.Value;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Fetch bound to its arguments, which reads one sample from a stream. Immutable and thread-safe.
 */
@FunctionalInterface
public interface CompiledFetch {

    /** Returns the sample, or null if there is none. */
    @Nullable Value fetch(SampleContext context);

    /**
     * Returns whether any occurrence of the sample passes the test. An ACL tests every occurrence
     * of a header, whereas {@link #fetch} returns only one.
     */
    default boolean any(SampleContext context, Predicate<Value> test) {
        Value value = fetch(context);
        return value != null && test.test(value);
    }

    /**
     * Returns whether more input could still change the result of {@link #fetch}. Only fetches of
     * content that is still arriving return true.
     */
    default boolean mayChange(SampleContext context) {
        return false;
    }
}
