package io.aplomb.balancer.engine;

import java.util.ArrayDeque;
import java.util.Deque;

/** Tells by its number how many reloads a session has outlived. For one thread at a time. */
final class ReloadMarks {
    /** The first number after each of the last reloads, as many as a session may outlive. */
    private final Deque<Long> marks = new ArrayDeque<>();

    /**
     * Notes a reload, and returns the number of the oldest session that may stay.
     *
     * @param maxReloads -1 for any number
     */
    long reloaded(long nextNumber, int maxReloads) {
        if (maxReloads < 0) {
            marks.clear();
            return 0;
        }
        marks.addLast(nextNumber);
        long oldestKept = 0;
        while (marks.size() > maxReloads) {
            oldestKept = marks.removeFirst();
        }
        return oldestKept;
    }
}
