package io.aplomb.cluster.path;

import org.jspecify.annotations.Nullable;

/**
 * The analysis of the probes that arrive from one peer. Times are in milliseconds. Not thread-safe.
 *
 * <p>Loss is found with a cumulative sum (Page, "Continuous Inspection Schemes", 1954), which each
 * gap in the sequence numbers raises and each probe lowers. A blackout is one gap, whatever its
 * length, and a sender that pauses leaves none. A path with three blackouts in a short time is
 * lossy too.
 */
final class PathMeter {
    /** The weight of a gap, in received probes. The sum rises above a loss of 10 %. */
    private static final int GAP = 10;

    private static final int DOUBTFUL_SUM = 2 * GAP;

    /** A loss of 30 % reaches this sum in about 90 probes; one of 2 % practically never does. */
    private static final int LOSSY_SUM = 12 * GAP;

    /** Limits the time that a repaired path stays lossy to four seconds. */
    private static final int MAX_SUM = 16 * GAP;

    /** The number of consecutive large probes whose loss is no coincidence. */
    private static final int LOST_LARGE_PROBES = 10;

    /** A gap of this length is a blackout. Random loss of half of the probes hardly causes one. */
    private static final long BLACKOUT_MS = 1_200;

    /** The longest time between the ends of two blackouts of a link that flaps. */
    private static final long FLAP_INTERVAL_MS = 5_000;

    private static final int FLAPPING_BLACKOUTS = 3;

    private @Nullable PathProbe latest;
    private long arrivedMs;
    private int sum;
    private long lossSinceMs;
    private boolean lossy;
    private int blackouts;
    private long blackoutEndMs;

    /** TCP can work on a path that has never carried a large probe, if a router reduces its MSS. */
    private boolean carriedLarge;

    private long smallSinceLarge;
    private long largeMissingSinceMs;

    void receive(PathProbe probe, int timeoutMs, long nowMs) {
        PathProbe before = latest;
        boolean sameProcess = before != null && before.incarnation() == probe.incarnation();
        if (!sameProcess && !isLate(nowMs)) {
            return; // a replayed probe, since the known process is still sending
        }
        if (probe.paddedBytes() > 0) {
            carriedLarge = true;
            smallSinceLarge = 0;
            return;
        }
        long step = before != null && sameProcess ? probe.sequence() - before.sequence() : 1;
        if (step <= 0) {
            sum = Math.max(0, step < 0 ? sum - GAP : sum); // reordered, and not lost
            return;
        }
        count(step > 1, timeoutMs, nowMs);
        if (step > 1 && nowMs - arrivedMs >= BLACKOUT_MS) {
            blackouts = recentBlackouts(nowMs) + 1;
            blackoutEndMs = nowMs;
        }
        if (carriedLarge && smallSinceLarge++ <= PathProber.SMALL_PER_LARGE) {
            largeMissingSinceMs = nowMs;
        }
        latest = probe;
        arrivedMs = nowMs;
    }

    private void count(boolean gap, int timeoutMs, long nowMs) {
        if (sum == 0) {
            lossSinceMs = nowMs;
            lossy = false;
        }
        sum = Math.clamp(sum + (gap ? GAP : 0) - 1L, 0, MAX_SUM);
        lossy |= gap && sum >= LOSSY_SUM && nowMs - lossSinceMs >= timeoutMs;
    }

    private int recentBlackouts(long nowMs) {
        return nowMs - blackoutEndMs < FLAP_INTERVAL_MS ? blackouts : 0;
    }

    PathState state(int timeoutMs, long nowMs) {
        if (latest == null || nowMs - arrivedMs >= timeoutMs) {
            return PathState.SILENT;
        }
        if (recentBlackouts(nowMs) >= FLAPPING_BLACKOUTS) {
            return PathState.LOSSY;
        }
        if (nowMs - arrivedMs >= timeoutMs / 2) {
            return PathState.OVERDUE;
        }
        if (lossy) {
            return PathState.LOSSY;
        }
        long lostLarge = (smallSinceLarge - 1) / PathProber.SMALL_PER_LARGE;
        if (lostLarge >= LOST_LARGE_PROBES && arrivedMs - largeMissingSinceMs >= timeoutMs) {
            return PathState.NO_LARGE_PACKETS;
        }
        return sum > DOUBTFUL_SUM || lostLarge > 1 ? PathState.DOUBTFUL : PathState.GOOD;
    }

    /** Returns whether more probes would lead to a verdict sooner. */
    boolean needsSamples(int timeoutMs, long nowMs) {
        return state(timeoutMs, nowMs) != PathState.SILENT
                && (sum > 0 || smallSinceLarge > PathProber.SMALL_PER_LARGE || isLate(nowMs));
    }

    /** Returns whether the peer asks for more probes. */
    boolean isUrgent(long nowMs) {
        return latest != null && latest.urgent() && !isLate(nowMs);
    }

    private boolean isLate(long nowMs) {
        return latest == null || nowMs - arrivedMs > 2 * PathProber.INTERVAL_MS;
    }

    @Nullable PathProbe latest() {
        return latest;
    }
}
