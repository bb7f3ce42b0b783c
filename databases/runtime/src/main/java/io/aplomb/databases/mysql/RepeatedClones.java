package io.aplomb.databases.mysql;

import java.time.Duration;

/**
 * The count of the clones that have succeeded, and have not removed their cause. A MySQL replica
 * whose MEMORY table is empty, for example, fails at the same change after each of them. Not
 * thread-safe.
 */
final class RepeatedClones {
    private static final int MAX_CLONES = 2;

    /** A cause that returns after a longer time counts as a new one. */
    private static final Duration PERIOD = Duration.ofHours(1);

    private String lastCause = "";
    private long lastMs;
    private int clones;

    /**
     * Counts a clone, or returns false if two have been made for this cause. Numbers in it are
     * ignored.
     *
     * @param nowMs a monotonic time
     */
    boolean permit(String cause, long nowMs) {
        String kind = cause.replaceAll("\\d+", "0");
        if (!kind.equals(lastCause) || nowMs - lastMs > PERIOD.toMillis()) {
            clones = 0;
        }
        lastCause = kind;
        lastMs = nowMs;
        clones = Math.min(clones + 1, MAX_CLONES + 1);
        return clones <= MAX_CLONES;
    }

    void reset() {
        clones = 0;
    }
}
