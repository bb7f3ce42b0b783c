package io.aplomb.platform.drill.run;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The limit on the requests that a measurement has at a site. Times are in nanoseconds. Not
 * thread-safe.
 *
 * <p>A request normally waits for the end of the one before it, however slowly the site answers.
 * One that takes much longer than the last may be lost on a dead machine, and its timeout would
 * hide the end of the outage. A few more therefore follow it, at growing intervals.
 */
final class RequestLimit {
    /** The most requests in progress, which is reached only if none is answered for 6 s. */
    static final int MAX_REQUESTS = 4;

    private static final long SLOW_NS = TimeUnit.MILLISECONDS.toNanos(RequestLoad.SLOW_MS);

    /** The start times of the requests in progress. */
    private final List<Long> open = new ArrayList<>();

    private long newestStartNs;
    private long lastDurationNs;

    /** Returns whether another request may be sent. */
    boolean admits(long nowNs) {
        if (open.size() >= MAX_REQUESTS) {
            return false;
        }
        if (!open.contains(newestStartNs)) {
            return true;
        }
        long waitNs = Math.max(SLOW_NS, 2 * lastDurationNs) << (open.size() - 1);
        return nowNs - newestStartNs >= waitNs;
    }

    /** Records that a request has been sent. */
    void begin(long nowNs) {
        open.add(nowNs);
        newestStartNs = nowNs;
    }

    /** Records the response to a request, or its failure. */
    void end(long startNs, long nowNs) {
        open.remove(Long.valueOf(startNs));
        lastDurationNs = nowNs - startNs;
    }
}
