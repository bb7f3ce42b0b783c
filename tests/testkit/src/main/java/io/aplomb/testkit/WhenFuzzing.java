package io.aplomb.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;

/**
 * Restricts one of Jazzer's fuzz tests to runs with {@code JAZZER_FUZZ=1}. Every fuzz test needs
 * this annotation, because Jazzer loads its agent even to replay inputs, and has no option against
 * that. An ordinary test replays the inputs with {@link FuzzInputs}.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@EnabledIfEnvironmentVariable(
        named = "JAZZER_FUZZ",
        matches = "1",
        disabledReason = "only the committed inputs ran; set JAZZER_FUZZ=1 to search for new ones")
public @interface WhenFuzzing {}
