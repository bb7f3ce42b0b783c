package io.aplomb.balancer.upstream.resilience;

/**
 * The client that has most of the recent failures of a server or a backend. Its failures are
 * excused while another client is served. Without any other client they count, because they are
 * then the only evidence of a fault. Times are monotonic milliseconds. Not thread-safe.
 *
 * <p>The client is found by a majority vote (Boyer and Moore, 1991), in constant space.
 */
final class DominantClient {
    /** With a smaller lead, the clients of a real fault would be excused in turn. */
    private static final int MIN_LEAD = 3;

    /** Bounds the failures of other clients that end the dominance. */
    private static final int MAX_LEAD = 16;

    /** A failure after such a pause begins a new series. */
    private static final long MAX_GAP_MS = 30_000;

    /** The time for which another client's success excuses a series. */
    private static final long SUCCESS_LIFETIME_MS = 60_000;

    private static final long NEVER = Long.MIN_VALUE / 2;

    private final long earlierSuccessMs;
    private int client;
    private int lead;
    private long seriesStartMs;
    private long failedMs = NEVER;
    private int servedClient;
    private long servedMs = NEVER;

    /** The last success of any client other than {@link #servedClient}. */
    private long otherServedMs = NEVER;

    /**
     * @param earlierSuccessMs how long before a series of failures a success still excuses it
     */
    DominantClient(long earlierSuccessMs) {
        this.earlierSuccessMs = earlierSuccessMs;
    }

    void succeeded(int served, long nowMs) {
        if (served != servedClient) {
            otherServedMs = servedMs;
            servedClient = served;
        }
        servedMs = nowMs;
    }

    /** Records a failure, and returns whether it is excused. */
    boolean excuses(int failed, long nowMs) {
        if (failed != client && lead > 1) {
            lead--;
            return false;
        }
        if (failed != client || nowMs - failedMs > MAX_GAP_MS) {
            seriesStartMs = nowMs;
        }
        lead = failed == client ? Math.min(MAX_LEAD, lead + 1) : 1;
        client = failed;
        failedMs = nowMs;
        long successMs = servedClient == failed ? otherServedMs : servedMs;
        return lead >= MIN_LEAD
                && successMs >= seriesStartMs - earlierSuccessMs
                && nowMs - successMs < SUCCESS_LIFETIME_MS;
    }
}
