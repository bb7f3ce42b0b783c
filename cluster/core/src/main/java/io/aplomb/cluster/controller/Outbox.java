package io.aplomb.cluster.controller;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Queue of this node's operation results that are not yet committed. At most one command, with the
 * oldest results, is in flight. Not thread-safe.
 *
 * <p>A command that has timed out can still be applied. Its second outcome must not cause another
 * submission, or the commands would multiply while the store is slow.
 */
final class Outbox {
    /** Keeps commands small. */
    private static final int MAX_IN_COMMAND = 50;

    private final Deque<OperationResult> waiting = new ArrayDeque<>();
    private Command.@Nullable RecordResults inFlight;

    void clear() {
        waiting.clear();
        inFlight = null;
    }

    void add(OperationResult result) {
        waiting.add(result);
    }

    /** Returns the next command, or null if the queue is empty or a command is in flight. */
    @Nullable Command next(String node, NodeSession session, long wallMs) {
        if (inFlight != null || waiting.isEmpty()) {
            return null;
        }
        List<OperationResult> oldest = new ArrayList<>();
        for (OperationResult result : waiting) {
            if (oldest.size() == MAX_IN_COMMAND) {
                break;
            }
            oldest.add(result);
        }
        inFlight =
                new Command.RecordResults(
                        node, session.number(), session.lastResult() + 1, oldest, wallMs);
        return inFlight;
    }

    /** Removes the given number of committed results. */
    void recorded(long count) {
        for (long i = 0; i < count && !waiting.isEmpty(); i++) {
            waiting.remove();
            inFlight = null;
        }
    }

    /** Notes that a command was applied, refused or timed out. An earlier command is ignored. */
    void ended(Command.RecordResults command) {
        if (inFlight != null
                && inFlight.session() == command.session()
                && inFlight.first() == command.first()
                && inFlight.atMs() == command.atMs()) {
            inFlight = null;
        }
    }

    /** Allows resubmission when the outcome of the in-flight command may never be seen. */
    void retry() {
        inFlight = null;
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }
}
