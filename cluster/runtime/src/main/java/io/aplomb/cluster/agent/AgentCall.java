package io.aplomb.cluster.agent;

import io.aplomb.cluster.controller.AgentName;
import io.aplomb.cluster.controller.OperationRequest;
import io.aplomb.cluster.schedule.Step;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Immutable description of one agent invocation.
 *
 * @param resource the resource name as used in operation histories
 * @param operation the action, such as start, stop or monitor
 * @param timeoutMs the time after which the caller aborts the operation; agents may use it to
 *     budget their steps
 * @param parameters the agent's parameters, including the {@code CRM_meta_} ones
 */
public record AgentCall(
        String resource,
        AgentName agent,
        String operation,
        long timeoutMs,
        Map<String, String> parameters) {

    /** Makes an unmodifiable copy of the parameters. */
    public AgentCall {
        parameters = Collections.unmodifiableMap(new LinkedHashMap<>(parameters));
    }

    static AgentCall of(OperationRequest request) {
        return new AgentCall(
                request.resource(),
                request.agent(),
                request.operation(),
                request.timeoutMs() > 0
                        ? request.timeoutMs()
                        : OperationSchedule.DEFAULT_TIMEOUT_MS,
                request.parameters());
    }

    /** Returns a call of another operation on the same resource. */
    AgentCall withOperation(String other) {
        return new AgentCall(resource, agent, other, timeoutMs, parameters);
    }

    /** Returns this call with the timeout of the resource's stop operation. */
    AgentCall withStopTimeout() {
        long limitMs = parameter(Step.STOP_TIMEOUT).map(Long::parseLong).orElse(timeoutMs);
        return new AgentCall(resource, agent, operation, limitMs, parameters);
    }

    /** Returns a parameter. An empty value counts as unset, as it does for shell agents. */
    public Optional<String> parameter(String name) {
        return Optional.ofNullable(parameters.get(name)).filter(value -> !value.isEmpty());
    }

    /** Returns a parameter, or {@code defaultValue} if it is unset. */
    public String parameter(String name, String defaultValue) {
        return parameter(name).orElse(defaultValue);
    }
}
