package io.aplomb.cluster.controller;

import io.aplomb.cluster.schedule.Step;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Turns the steps of transitions into commands and effects. Not thread-safe.
 *
 * <p>A fence device acts only after {@link Command.BeginFencing} is committed. Otherwise the target
 * could rejoin meanwhile, be reset in its new session, and be fenced again for that loss.
 */
final class StepDispatcher {

    private static final long DEFAULT_TIMEOUT_MS = 20_000;

    private final InFlightCommands commands;
    private final FencingCoordinator fencing;

    /** The device actions that wait for their command to be committed. */
    private final Map<Command.BeginFencing, Effect.Fence> prepared = new HashMap<>();

    /** Nodes that a device is fencing, with their session numbers when fencing started. */
    private final Map<String, Long> fencedSessions = new HashMap<>();

    StepDispatcher(InFlightCommands commands, FencingCoordinator fencing) {
        this.commands = commands;
        this.fencing = fencing;
    }

    void clear() {
        prepared.clear();
    }

    /**
     * Dispatches the steps of a transition that can start.
     *
     * @param limit the maximum number of steps
     * @return false if a step failed because its node is offline
     */
    boolean dispatch(
            Transition transition, int limit, ClusterState state, Now now, List<Effect> effects) {
        boolean possible = true;
        List<PendingRequest> requests = new ArrayList<>();
        for (Step step : transition.take(limit)) {
            String node = step.node();
            boolean needsSession =
                    step.kind() == Step.Kind.OPERATION || step.kind() == Step.Kind.SHUTDOWN;
            if (node == null || (needsSession && !state.isUp(node))) {
                transition.failed(step.id());
                possible = false;
            } else if (step.kind() == Step.Kind.OPERATION) {
                OperationRequest request = request(transition, step);
                requests.add(
                        new PendingRequest(node, state.sessionNumber(node), request, now.wallMs()));
            } else if (step.kind() == Step.Kind.FENCE) {
                List<Effect> wanted = new ArrayList<>();
                fencing.fence(step, node, state, now, wanted);
                fence(wanted, state, now, effects);
            } else {
                commands.submit(command(step, node, state, now), now, effects);
            }
        }
        if (!requests.isEmpty()) {
            commands.submit(
                    new Command.DispatchOperations(transition.term(), requests), now, effects);
        }
        return possible;
    }

    private static Command command(Step step, String node, ClusterState state, Now now) {
        return switch (step.kind()) {
            case SHUTDOWN ->
                    new Command.NodeDown(
                            node,
                            state.sessionNumber(node),
                            true,
                            "it shut down cleanly",
                            now.wallMs());
            case CLEAR_FAILURES -> new Command.ClearFailures(step.resource(), node);
            case FORGET -> new Command.ForgetResource(node, step.resource());
            case PSEUDO, OPERATION, FENCE ->
                    throw new IllegalArgumentException(step.key() + " is not a single command");
        };
    }

    private static OperationRequest request(Transition transition, Step step) {
        return new OperationRequest(
                transition.term(),
                transition.number(),
                step.id(),
                step.resource(),
                new AgentName(step.standard(), step.provider(), step.type()),
                step.task(),
                step.intervalMs(),
                step.timeoutMs() > 0 ? step.timeoutMs() : DEFAULT_TIMEOUT_MS,
                step.startDelayMs(),
                step.parameters(),
                step.expectedRc(),
                step.digest());
    }

    /** Continues the fencing that waits for a lease or a watchdog. */
    void continueFencing(ClusterState state, Now now, List<Effect> effects) {
        List<Effect> wanted = new ArrayList<>();
        fencing.work(state, now, wanted);
        fence(wanted, state, now, effects);
    }

    private void fence(List<Effect> wanted, ClusterState state, Now now, List<Effect> effects) {
        for (Effect effect : wanted) {
            if (effect instanceof Effect.Submit record) {
                commands.submit(record.command(), now, effects);
            } else if (effect instanceof Effect.Fence fence) {
                long session = state.sessionNumber(fence.target());
                if (fence.action().equals("on")) {
                    operateDevice(fence, session, effects);
                } else {
                    Command.BeginFencing begin = new Command.BeginFencing(fence.target(), session);
                    prepared.put(begin, fence);
                    commands.submit(begin, now, effects);
                }
            }
        }
    }

    /** Lets the device act, unless it already has: a command can be committed twice. */
    void committed(Command.BeginFencing begin, List<Effect> effects) {
        Effect.Fence fence = prepared.remove(begin);
        if (fence != null) {
            operateDevice(fence, begin.session(), effects);
        }
    }

    /** Abandons the device action of a refused command. Returns false if there is none. */
    boolean refused(Command.BeginFencing begin) {
        return prepared.remove(begin) != null;
    }

    /** Abandons the device action for a node that has been fenced by other means. */
    void fenced(String node) {
        prepared.keySet().removeIf(begin -> begin.node().equals(node));
    }

    private void operateDevice(Effect.Fence fence, long session, List<Effect> effects) {
        fencedSessions.put(fence.target(), session);
        effects.add(fence);
    }

    /** Records the result of a device action, if this node is still the leader. */
    void deviceFinished(FencingRecord record, boolean leader, Now now, List<Effect> effects) {
        Long session = fencedSessions.remove(record.target());
        if (leader && session != null) {
            commands.submit(new Command.RecordFencing(record, session), now, effects);
        }
    }
}
