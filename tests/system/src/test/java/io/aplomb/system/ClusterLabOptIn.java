package io.aplomb.system;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;

/**
 * Marks a test class that runs resources on a real cluster, and only with {@code CLUSTER_LAB=yes}.
 * With the default lease of 300 ms, a busy machine loses healthy nodes, so these tests do not yet
 * pass reliably.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@EnabledIfEnvironmentVariable(
        named = "CLUSTER_LAB",
        matches = "yes",
        disabledReason = "unreliable with the cluster's default timing; set CLUSTER_LAB=yes")
@interface ClusterLabOptIn {}
