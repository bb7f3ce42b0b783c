package io.aplomb.balancer.upstream.resilience;

import java.util.Arrays;

/** Events of the recent past, forgotten in steps of a tenth of the window. Not thread-safe. */
final class SlidingCount {
    private static final int BUCKETS = 10;

    private final long bucketMs;
    private final long[] buckets = new long[BUCKETS];
    private long newest = Long.MIN_VALUE;
    private long sum;

    SlidingCount(long windowMs) {
        this.bucketMs = Math.ceilDiv(windowMs, BUCKETS);
    }

    void increment(long nowMs) {
        advance(nowMs);
        buckets[Math.floorMod(newest, BUCKETS)]++;
        sum++;
    }

    long sum(long nowMs) {
        advance(nowMs);
        return sum;
    }

    void clear() {
        Arrays.fill(buckets, 0);
        sum = 0;
    }

    /** The clocks of event loops differ a little: an earlier time counts as the newest. */
    private void advance(long nowMs) {
        long present = Math.floorDiv(nowMs, bucketMs);
        newest = Math.max(newest, present - BUCKETS);
        while (newest < present) {
            newest++;
            int index = Math.floorMod(newest, BUCKETS);
            sum -= buckets[index];
            buckets[index] = 0;
        }
    }
}
