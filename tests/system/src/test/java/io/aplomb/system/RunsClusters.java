package io.aplomb.system;

import io.aplomb.testkit.SystemTest;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * Marks a system test class that runs clusters in its own labs. Such classes mostly wait, so they
 * run concurrently. Starting their daemons keeps the processors busy, so CI runs them apart from
 * the other system tests. The longest classes have an {@code Order}, so that they start first.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@SystemTest
@Tag("cluster")
@RunsConcurrently
public @interface RunsClusters {}
