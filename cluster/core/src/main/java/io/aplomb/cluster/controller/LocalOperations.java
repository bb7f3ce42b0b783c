package io.aplomb.cluster.controller;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;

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

    LocalOperations(String self) {
        this.self = self;
    }

    /** Discards everything from a session that has ended. */
    void clear() {
        outbox.clear();
        startedIds.clear();
    }

    /** Returns the results that are not yet committed. */
    Outbox outbox() {
        return outbox;
    }

    /** Starts the pending requests that this process has not started yet. It needs a lease. */
    void start(ClusterState state, long session, Now now, List<Effect> effects) {
        for (PendingRequest pending : state.pending()) {
            OperationRequest request = pending.request();
            if (pending.node().equals(self)
                    && pending.session() == session
                    && startedIds.add(request.id())) {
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
            }
        }
        while (startedIds.size() > MAX_STARTED_IDS) {
            OperationRequest.Id _ = startedIds.removeFirst();
        }
    }

    void submitResults(NodeSession session, Now now, List<Effect> effects) {
        Command command = outbox.next(self, session, now.wallMs());
        if (command != null) {
            effects.add(new Effect.Submit(command));
        }
    }
}
