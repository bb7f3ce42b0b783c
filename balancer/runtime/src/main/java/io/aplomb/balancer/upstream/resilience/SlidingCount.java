package io.aplomb.balancer.upstream.resilience;

import java.util.Arrays;

/** Event counter over a sliding window that advances in steps of one tenth. Not thread-safe. */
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

    /**
     * Advances the window. Event loop clocks differ slightly, so an earlier time counts towards the
     * newest bucket.
     */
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
