package io.aplomb.cluster.controller;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A request that a node execute one resource operation. Immutable.
 *
 * @param term the term of the leader that issued it; requests from older terms are refused
 * @param transition the number of the leader's transition
 * @param step its id in the transition graph
 * @param resource the resource's name in the operation history
 * @param operation the agent action: start, stop, monitor, promote, ...
 * @param intervalMs the recurrence interval; 0 for a one-time operation
 * @param timeoutMs the timeout of one run
 * @param startDelayMs the delay before the first run
 * @param parameters the agent parameters, including the {@code CRM_meta_} ones
 * @param expectedRc the exit code that means success
 * @param digest the parameter digest, stored in the history to detect changes
 */
public record OperationRequest(
        long term,
        long transition,
        int step,
        String resource,
        AgentName agent,
        String operation,
        long intervalMs,
        long timeoutMs,
        long startDelayMs,
        Map<String, String> parameters,
        int expectedRc,
        String digest) {

    /** Makes an unmodifiable copy of the parameters. */
    public OperationRequest {
        parameters = Collections.unmodifiableMap(new LinkedHashMap<>(parameters));
    }

    /** The unique identity of a request. */
    public record Id(long term, long transition, int step) {}

    /** Returns the unique identity of this request. */
    public Id id() {
        return new Id(term, transition, step);
    }

    /** Returns the operation key used in the history, such as {@code vip_monitor_10000}. */
    public String key() {
        return resource + '_' + operation + '_' + intervalMs;
    }

    /**
     * Returns whether this is a probe: a one-time monitor that detects the resource's initial
     * state.
     */
    public boolean isProbe() {
        return operation.equals("monitor") && intervalMs == 0;
    }
}
