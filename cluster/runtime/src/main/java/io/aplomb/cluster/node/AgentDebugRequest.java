package io.aplomb.cluster.node;

import io.aplomb.cluster.controller.AgentName;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Immutable request to run one agent operation for debugging.
 *
 * @param resource the resource name passed to the agent
 * @param operation the action, such as start or monitor
 * @param parameters the agent's parameters, including the {@code CRM_meta_} ones
 * @param timeout the timeout
 * @param verbose whether a shell agent traces each of its commands
 */
public record AgentDebugRequest(
        String resource,
        AgentName agent,
        String operation,
        Map<String, String> parameters,
        Duration timeout,
        boolean verbose) {
    /** Makes an unmodifiable copy of the parameters. */
    public AgentDebugRequest {
        parameters = Collections.unmodifiableMap(new LinkedHashMap<>(parameters));
    }
}
