package io.aplomb.cluster.agent;

import io.aplomb.cluster.controller.OperationRequest;
import java.util.List;
import java.util.Set;

/**
 * State of an executor that the next daemon needs in order to adopt its resources. Immutable.
 *
 * <p>The component names, including those of the nested types, are the keys of a JSON file that a
 * later version reads during an upgrade.
 *
 * @param held the resources that are or may be active, in start order
 * @param starts the {@link StartParameters}
 * @param devices the requests that registered fence devices, which exist only in the daemon
 * @param processes the agent processes of the one-off operations in progress
 */
record ExecutorState(
        long lastCallId,
        List<Held> held,
        List<AgentCall> starts,
        List<OperationRequest> recurring,
        List<OperationRequest> devices,
        List<AgentProcess> processes) {

    ExecutorState {
        held = List.copyOf(held);
        starts = List.copyOf(starts);
        recurring = List.copyOf(recurring);
        devices = List.copyOf(devices);
        processes = List.copyOf(processes);
    }

    /** One held resource, with the call from which its stop is derived. */
    record Held(AgentCall call, Set<String> dependencies, boolean started, boolean promoted) {
        Held {
            dependencies = Set.copyOf(dependencies);
        }
    }
}
