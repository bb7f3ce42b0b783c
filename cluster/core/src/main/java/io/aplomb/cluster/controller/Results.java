package io.aplomb.cluster.controller;

import java.util.ArrayList;
import java.util.List;

/** Applies operation results to the cluster state. Pure. */
final class Results {
    private Results() {}

    static StateMachine.Applied record(ClusterState state, Command.RecordResults record) {
        NodeSession session = state.session(record.node());
        if (session == null || !session.up() || session.number() != record.session()) {
            return StateMachine.refused(
                    state, "session " + record.session() + " of '" + record.node() + "' has ended");
        }
        if (record.first() > session.lastResult() + 1) {
            return StateMachine.refused(
                    state, "results after " + session.lastResult() + " are missing");
        }
        ClusterState changed = state;
        long number = record.first();
        for (OperationResult result : record.results()) {
            if (number > session.lastResult()) {
                changed = recorded(changed, record.node(), result);
            }
            number++;
        }
        long last = Math.max(session.lastResult(), number - 1);
        return StateMachine.accepted(
                changed.withSession(record.node(), session.withLastResult(last)));
    }

    /** Records a request without a result as timed out. */
    static StateMachine.Applied expire(ClusterState state, Command.ExpireOperation expire) {
        boolean waiting =
                state.pending().stream()
                        .anyMatch(
                                request -> request.isCompletedBy(expire.node(), expire.request()));
        if (!waiting) {
            return StateMachine.refused(state, "the operation already has a result");
        }
        return StateMachine.accepted(
                recorded(state, expire.node(), timedOut(expire.request(), expire.atMs())));
    }

    /** Returns the timeout result for a request that the node did not answer. */
    static OperationResult timedOut(OperationRequest request, long atMs) {
        return new OperationResult(
                request,
                -1,
                1,
                OperationResult.Status.TIMEOUT,
                "the node did not answer in time",
                0,
                request.timeoutMs(),
                atMs / 1000,
                atMs / 1000);
    }

    private static ClusterState recorded(ClusterState state, String node, OperationResult result) {
        List<PendingRequest> pending = new ArrayList<>(state.pending());
        pending.removeIf(request -> request.isCompletedBy(node, result.request()));
        String fatal = state.property("start-failure-is-fatal");
        boolean startIsFatal = fatal == null || !List.of("false", "no", "off", "0").contains(fatal);
        return state.withPending(pending)
                .withNode(node, known -> Histories.withResult(known, result, startIsFatal));
    }
}
