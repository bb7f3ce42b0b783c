package io.aplomb.balancer.state;

/**
 * Downtime history of a backend: its last state change, number of outages and total downtime.
 * Thread-safe.
 */
public final class Outages {

    private long lastChangeMs;
    private long timesDown;
    private long downTimeMs;
    private boolean down;

    Outages(long nowMs) {
        lastChangeMs = nowMs;
    }

    /** Takes over the history from before a reload. */
    synchronized void continueFrom(Outages previous, boolean usableNow, long nowMs) {
        synchronized (previous) {
            lastChangeMs = previous.lastChangeMs;
            timesDown = previous.timesDown;
            downTimeMs = previous.downTimeMs;
            down = previous.down;
        }
        if (down) {
            observe(false, usableNow, nowMs);
        }
    }

    synchronized void observe(boolean usableBefore, boolean usableNow, long nowMs) {
        if (usableBefore == usableNow) {
            return;
        }
        if (usableNow) {
            downTimeMs += nowMs - lastChangeMs;
        } else {
            timesDown++;
        }
        down = !usableNow;
        lastChangeMs = nowMs;
    }

    /** Returns the number of outages (column Dwn). */
    public synchronized long timesDown() {
        return timesDown;
    }

    /** Returns the seconds since the last state change. */
    public synchronized long sinceLastChangeSeconds(long nowMs) {
        return (nowMs - lastChangeMs) / 1_000;
    }

    /** Returns the total seconds without a usable server, including the current outage. */
    public synchronized long downTimeSeconds(long nowMs) {
        return (downTimeMs + (down ? nowMs - lastChangeMs : 0)) / 1_000;
    }
}
