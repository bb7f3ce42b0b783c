package io.aplomb.balancer.engine;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Record of the session numbers at recent reloads, which shows how many reloads a session has
 * outlived. Not thread-safe.
 */
final class ReloadHistory {
    /**
     * The first session number after each recent reload, for as many reloads as a session may
     * outlive.
     */
    private final Deque<Long> marks = new ArrayDeque<>();

    /**
     * Records a reload and returns the number of the oldest session that may continue.
     *
     * @param maxReloads the limit, or -1 if unlimited
     */
    long recordReload(long nextNumber, int maxReloads) {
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
