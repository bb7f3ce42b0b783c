package io.aplomb.host.time;

import java.time.Duration;

/**
 * The pauses of periodic work, which are adjusted so that all such work of a process runs at the
 * same moments. In an idle process, waking up with cold caches costs far more than the work.
 *
 * <p>The moments are those of the wall clock, so the probes of several machines arrive together. A
 * step of that clock only shortens a few pauses.
 */
public final class Pauses {
    private static final long GRID_MS = 500;

    /** A pause loses at most this fraction of its length. */
    private static final int SLACK_DIVISOR = 4;

    private Pauses() {}

    /** Returns a pause that begins now, and is never longer than the given one. Thread-safe. */
    public static Duration aligned(Duration pause) {
        return Duration.ofMillis(alignedMs(pause.toMillis(), SystemClock.INSTANCE.wallMs()));
    }

    /**
     * Shortens a multiple of half a second, so that it ends at a multiple of half a second or of a
     * second, or nearer to one. Other pauses stay as they are.
     */
    static long alignedMs(long pauseMs, long nowMs) {
        if (pauseMs <= 0 || pauseMs % GRID_MS != 0) {
            return pauseMs;
        }
        long gridMs = pauseMs % (2 * GRID_MS) == 0 ? 2 * GRID_MS : GRID_MS;
        return pauseMs - Math.min(Math.floorMod(nowMs, gridMs), pauseMs / SLACK_DIVISOR);
    }
}
