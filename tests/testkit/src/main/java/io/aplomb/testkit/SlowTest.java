package io.aplomb.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Marks a test class or method that takes seconds, usually because it forms a Raft group, starts a
 * JVM or waits for real timers. Unlike a {@link SystemTest}, it needs neither root nor other
 * programs. {@code ./mvnw verify} skips it, and {@code ./mvnw verify -Pfull} runs it.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@EnabledIfSystemProperty(
        named = SlowTest.PROPERTY,
        matches = "true",
        disabledReason = "takes seconds; add -Pfull")
public @interface SlowTest {
    /** System property that the Maven profile {@code full} sets to {@code true}. */
    String PROPERTY = "aplomb.full";
}
