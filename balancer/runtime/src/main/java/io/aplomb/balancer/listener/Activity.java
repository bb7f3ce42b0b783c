package io.aplomb.balancer.listener;

import io.aplomb.balancer.routing.stream.Stream;

/**
 * Which side of a TCP session or a tunnel gets new time when bytes have passed: both, or with
 * {@code option independent-streams} not one that was only written to (manual 4.2).
 */
public final class Activity {
    private long fromClientBytes = -1;
    private long fromServerBytes = -1;

    /**
     * @param read whether the client is being read, so that its silence is its own
     */
    public boolean renewsClient(Stream stream, boolean read) {
        long before = fromClientBytes;
        fromClientBytes = stream.figures().bytesFromClient();
        return !stream.frontendConfig().http().independentStreams()
                || !read
                || fromClientBytes != before;
    }

    /** The same for the server. */
    public boolean renewsServer(Stream stream, boolean read) {
        long before = fromServerBytes;
        fromServerBytes = stream.figures().bytesToClient();
        return !stream.backendConfig().http().independentStreams()
                || !read
                || fromServerBytes != before;
    }
}
