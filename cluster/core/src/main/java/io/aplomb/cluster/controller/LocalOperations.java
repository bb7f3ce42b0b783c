package io.aplomb.cluster.controller;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.Set;

/**
 * Starts the operations that the replicated state requests of this node, and submits their results.
 * Not thread-safe.
 */
final class LocalOperations {
    /**
     * Number of request ids kept to detect duplicates. A request is resent within seconds, during
     * which far fewer are dispatched.
     */
    private static final int MAX_STARTED_IDS = 10_000;

    private final String self;
    private final Outbox outbox = new Outbox();
    private final SequencedSet<OperationRequest.Id> startedIds = new LinkedHashSet<>();

    /** The requests that were pending at the last call of {@link #start}. */
    private Set<OperationRequest.Id> pendingIds = Set.of();

    LocalOperations(String self) {
        this.self = self;
    }

    /** Discards everything from a session that has ended. */
    void clear() {
        outbox.clear();
        startedIds.clear();
        pendingIds = Set.of();
    }

    /** Returns the results that are not yet committed. */
    Outbox outbox() {
        return outbox;
    }

    /** Starts the pending requests that this process has not started yet. It needs a lease. */
    void start(ClusterState state, long session, Now now, List<Effect> effects) {
        Set<OperationRequest.Id> before = pendingIds;
        pendingIds = new HashSet<>();
        for (PendingRequest pending : state.pending()) {
            OperationRequest request = pending.request();
            if (!pending.node().equals(self) || pending.session() != session) {
                continue;
            }
            pendingIds.add(request.id());
            if (startedIds.add(request.id())) {
                effects.add(new Effect.Execute(request));
                effects.add(
                        new Effect.Report(
                                new ClusterEvent(
                                        ClusterEvent.Kind.OPERATION,
                                        now.wallMs(),
                                        now.monotonicNs(),
                                        self,
                                        request.resource(),
                                        request.operation() + " started")));
            } else if (!before.contains(request.id())) {
                outbox.add(withdrawn(request, now));
            }
        }
        while (startedIds.size() > MAX_STARTED_IDS) {
            startedIds.removeFirst();
        }
    }

    /**
     * Returns the answer to a request that is pending again after its result, because the leader's
     * command was committed twice. Without one, it would expire and count as a failure.
     */
    private static OperationResult withdrawn(OperationRequest request, Now now) {
        long nowS = now.wallMs() / 1000;
        return new OperationResult(
                request, -1, 0, OperationResult.Status.CANCELLED, "", 0, 0, nowS, nowS);
    }

    void submitResults(NodeSession session, Now now, List<Effect> effects) {
        Command command = outbox.next(self, session, now.wallMs());
        if (command != null) {
            effects.add(new Effect.Submit(command));
        }
    }
}
