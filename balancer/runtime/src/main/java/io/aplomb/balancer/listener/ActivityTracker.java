package io.aplomb.balancer.listener;

import io.aplomb.balancer.routing.stream.Stream;

/**
 * Tracker that decides whose inactivity timeout a transfer renews in a TCP session or tunnel.
 * Normally both sides are renewed; with {@code option independent-streams}, a side that was only
 * written to is not (manual 4.2). Confined to one event loop.
 */
public final class ActivityTracker {
    private long fromClientBytes = -1;
    private long fromServerBytes = -1;

    /**
     * Returns whether to renew the client's timeout.
     *
     * @param read whether the proxy is reading from the client, so that any inactivity is the
     *     client's
     */
    public boolean renewsClient(Stream stream, boolean read) {
        long before = fromClientBytes;
        fromClientBytes = stream.metrics().bytesFromClient();
        return !stream.frontendConfig().http().independentStreams()
                || !read
                || fromClientBytes != before;
    }

    /** Returns whether to renew the server's timeout. */
    public boolean renewsServer(Stream stream, boolean read) {
        long before = fromServerBytes;
        fromServerBytes = stream.metrics().bytesToClient();
        return !stream.backendConfig().http().independentStreams()
                || !read
                || fromServerBytes != before;
    }
}
