package io.aplomb.cluster.controller;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Queue of this node's operation results that are not yet committed. At most one command, with the
 * oldest results, is in flight. Not thread-safe.
 */
final class Outbox {
    /** Keeps commands small. */
    private static final int MAX_IN_COMMAND = 50;

    private final Deque<OperationResult> waiting = new ArrayDeque<>();
    private boolean inFlight;

    void clear() {
        waiting.clear();
        inFlight = false;
    }

    void add(OperationResult result) {
        waiting.add(result);
    }

    /** Returns the next command, or null if the queue is empty or a command is in flight. */
    @Nullable Command next(String node, NodeSession session, long wallMs) {
        if (inFlight || waiting.isEmpty()) {
            return null;
        }
        inFlight = true;
        List<OperationResult> oldest = new ArrayList<>();
        for (OperationResult result : waiting) {
            if (oldest.size() == MAX_IN_COMMAND) {
                break;
            }
            oldest.add(result);
        }
        return new Command.RecordResults(
                node, session.number(), session.lastResult() + 1, oldest, wallMs);
    }

    /** Removes the given number of committed results. */
    void recorded(long count) {
        inFlight = false;
        for (long i = 0; i < count && !waiting.isEmpty(); i++) {
            waiting.remove();
        }
    }

    /** Allows resubmission after the in-flight command has apparently failed. */
    void retry() {
        inFlight = false;
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }
}
