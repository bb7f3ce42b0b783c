package io.aplomb.balancer.routing.stream;

import static io.aplomb.base.time.TimeUnits.NS_PER_MS;

/**
 * Timestamps of the steps of a stream (manual 8.4). The data path records them in monotonic
 * nanoseconds; durations are read in milliseconds, with -1 for a step that did not happen. Confined
 * to one event loop.
 *
 * <p>As in HAProxy, durations are differences of whole milliseconds since the accept, so that they
 * add up in the log line.
 */
public final class StreamTimers {

    private static final long NS_PER_US = 1_000;
    private static final long UNSET = Long.MIN_VALUE;

    private long acceptWallUs;
    private long acceptNs;
    private long handshakeNs = UNSET;
    private long firstByteNs = UNSET;
    private long requestNs = UNSET;
    private long queueNs = UNSET;
    private long connectNs = UNSET;
    private long responseNs = UNSET;
    private long endNs = UNSET;

    /**
     * Records the accept or, on a keep-alive connection, the end of the previous exchange.
     *
     * @param wallUs microseconds since the epoch
     */
    public void accepted(long wallUs, long nowNs) {
        clear();
        acceptWallUs = wallUs;
        acceptNs = nowNs;
    }

    /** Records the end of the TLS and PROXY protocol handshakes. */
    public void handshakeDone(long nowNs) {
        handshakeNs = nowNs;
    }

    /** Records the first byte of the request. Later calls are ignored. */
    public void firstByte(long nowNs) {
        if (firstByteNs == UNSET) {
            firstByteNs = nowNs;
        }
    }

    /**
     * Records that the request head is complete. Called again after rules have waited for the body.
     */
    public void requestDone(long nowNs) {
        requestNs = nowNs;
    }

    /** Clears the request time, because the body that rules waited for did not arrive. */
    public void forgetRequest() {
        requestNs = UNSET;
    }

    /** Records that the stream left the queues or did not have to wait. Called again on a retry. */
    public void queueDone(long nowNs) {
        queueNs = nowNs;
    }

    /** Records that the server connection is established. */
    public void connectDone(long nowNs) {
        connectNs = nowNs;
    }

    /** Records that the response head is complete. */
    public void responseDone(long nowNs) {
        responseNs = nowNs;
    }

    /** Records the end of the stream. Later calls are ignored. */
    public void ended(long nowNs) {
        if (endNs == UNSET) {
            endNs = nowNs;
        }
    }

    /** Clears the connect and response times before a retry. */
    public void forgetConnection() {
        connectNs = UNSET;
        responseNs = UNSET;
    }

    /** Copies the queue, connect and response times of a stream that fetched for this one. */
    void copyServerTimes(StreamTimers other) {
        queueNs = other.queueNs;
        connectNs = other.connectNs;
        responseNs = other.responseNs;
    }

    public long acceptWallUs() {
        return acceptWallUs;
    }

    public long acceptNs() {
        return acceptNs;
    }

    /** Returns the wall clock time of the request's first byte. */
    long requestWallUs() {
        return acceptWallUs + (firstByteNs == UNSET ? 0 : (firstByteNs - acceptNs) / NS_PER_US);
    }

    long handshakeMs() {
        return handshakeNs == UNSET ? 0 : sinceAcceptMs(handshakeNs);
    }

    long idleMs() {
        return firstByteNs == UNSET ? -1 : sinceAcceptMs(firstByteNs) - handshakeMs();
    }

    long requestMs() {
        return requestNs == UNSET ? -1 : sinceAcceptMs(requestNs) - beforeRequestMs();
    }

    long queueMs() {
        return queueNs == UNSET
                ? -1
                : sinceAcceptMs(queueNs) - (requestNs == UNSET ? 0 : sinceAcceptMs(requestNs));
    }

    long connectMs() {
        return connectNs == UNSET || queueNs == UNSET
                ? -1
                : sinceAcceptMs(connectNs) - sinceAcceptMs(queueNs);
    }

    long responseMs() {
        return responseNs == UNSET || connectNs == UNSET
                ? -1
                : sinceAcceptMs(responseNs) - sinceAcceptMs(connectNs);
    }

    /** Returns Td, which starts at the response head for HTTP and at the connect for TCP. */
    long dataMs(boolean http, long nowNs) {
        long from = http ? responseNs : connectNs;
        return from == UNSET ? -1 : totalMs(nowNs) - sinceAcceptMs(from);
    }

    long activeMs(long nowNs) {
        return totalMs(nowNs) - beforeRequestMs();
    }

    long totalMs(long nowNs) {
        return sinceAcceptMs(endNs == UNSET ? nowNs : endNs);
    }

    long userMs(long nowNs) {
        return totalMs(nowNs) - Math.max(0, idleMs());
    }

    private long beforeRequestMs() {
        return firstByteNs == UNSET ? 0 : sinceAcceptMs(firstByteNs);
    }

    private long sinceAcceptMs(long atNs) {
        return Math.max(0, (atNs - acceptNs) / NS_PER_MS);
    }

    private void clear() {
        handshakeNs = UNSET;
        firstByteNs = UNSET;
        requestNs = UNSET;
        queueNs = UNSET;
        connectNs = UNSET;
        responseNs = UNSET;
        endNs = UNSET;
    }
}
