package io.aplomb.cluster.schedule;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One action of a transition, with everything needed to execute it. Immutable.
 *
 * @param id its number within the decision
 * @param key Pacemaker's action key, such as {@code vip_start_0}
 * @param task the agent action, or the name of a pseudo-action
 * @param node the node that executes it or that it targets; null for a pseudo-action without a node
 * @param resource the resource's name in the operation history; empty if there is none
 * @param standard the agent class; empty if there is none
 * @param provider the agent provider, or null
 * @param type the agent type
 * @param intervalMs the recurrence interval; 0 for a one-time operation
 * @param timeoutMs the timeout of one run
 * @param startDelayMs the delay before the first run
 * @param parameters the agent parameters, including the {@code CRM_meta_} ones
 * @param expectedRc the exit code that means success
 * @param digest the parameter digest
 * @param priority steps with priority INFINITY run even after another step fails
 * @param inputs the ids of the steps that must complete first
 */
public record Step(
        int id,
        Kind kind,
        String key,
        String task,
        @Nullable String node,
        String resource,
        String standard,
        @Nullable String provider,
        String type,
        long intervalMs,
        long timeoutMs,
        long startDelayMs,
        Map<String, String> parameters,
        int expectedRc,
        String digest,
        int priority,
        List<Integer> inputs) {

    /** The parameter that holds the resource's stop timeout, in milliseconds. */
    public static final String STOP_TIMEOUT = "CRM_meta_stop_timeout";

    /** The kind of step. */
    public enum Kind {
        /** A pseudo-action, which executes nothing. */
        PSEUDO,
        /** A resource agent operation on the node. */
        OPERATION,
        /** Fencing of the node. */
        FENCE,
        /** Shutdown of the node, once it runs no resources. */
        SHUTDOWN,
        /** Clearing of the resource's failures on the node. */
        CLEAR_FAILURES,
        /** Deletion of the resource's history from the node. */
        FORGET
    }

    /** Makes unmodifiable copies of the collections. */
    public Step {
        parameters = Collections.unmodifiableMap(new LinkedHashMap<>(parameters));
        inputs = List.copyOf(inputs);
    }
}
