package io.aplomb.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Marks a test class or method that starts the whole program, or needs root, network namespaces or
 * an installed peer such as HAProxy. {@code ./mvnw verify} skips it, and {@code ./mvnw verify
 * -Psystem} runs it.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag("system")
@EnabledIfSystemProperty(
        named = SystemTest.PROPERTY,
        matches = "true",
        disabledReason =
                "starts the program, or needs root, namespaces or peer programs; add -Psystem")
public @interface SystemTest {
    /** System property that the Maven profile {@code system} sets to {@code true}. */
    String PROPERTY = "aplomb.systemTests";
}
