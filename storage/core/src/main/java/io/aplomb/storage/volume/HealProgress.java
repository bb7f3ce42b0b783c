package io.aplomb.storage.volume;

import io.aplomb.base.text.Amounts;

/**
 * The progress of a volume's heals. Gluster finds the files to heal in rounds, so their number
 * rises and falls several times. Progress therefore counts from the last peak. Not thread-safe.
 */
public final class HealProgress {
    /** A smaller rise can come from the writes that are in progress. */
    private static final int NEW_ROUND = 50;

    private long pending;
    private long most;
    private long mostAtMs;
    private long fewest;
    private long advances;

    /** Records the number of pending heals, at a time of a monotonic clock. */
    public void observe(long count, long nowMs) {
        pending = count;
        if (count > most || count >= fewest + NEW_ROUND) {
            most = count;
            mostAtMs = nowMs;
            fewest = count;
        } else if (count < fewest) {
            fewest = count;
            advances++;
        }
    }

    /** Returns a number that grows with each advance, but not with a count that only fluctuates. */
    public long position() {
        return advances;
    }

    /**
     * Returns the time left in this round at its average rate, or 0 until the number has fallen.
     */
    public long secondsLeft(long nowMs) {
        return pending == most
                ? 0
                : Math.ceilDiv(pending * (nowMs - mostAtMs), 1000 * (most - pending));
    }

    /** Returns the pending number, and once it has fallen, the total and the time left. */
    public String describe(long nowMs) {
        String text = "pending heals: " + pending;
        if (pending == most) {
            return text;
        }
        return "%s of %d in this round, about %s left"
                .formatted(text, most, Amounts.time(secondsLeft(nowMs)));
    }
}
