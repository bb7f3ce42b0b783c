package io.aplomb.cluster.link;

/**
 * Source and sink for the few bytes, used for leases, that are piggybacked on the heartbeats
 * between nodes that consider each other up. Both methods run on the detector thread and must not
 * block.
 *
 * <p>A payload may be lost with its heartbeat or superseded by a newer one. It is never delivered
 * twice or after a newer one.
 */
public interface HeartbeatPayload {

    /** Maximum payload size. */
    int MAX_BYTES = 64;

    /** Sends no payload and ignores incoming ones. */
    HeartbeatPayload NONE =
            new HeartbeatPayload() {
                @Override
                public byte[] outgoing(String peer) {
                    return new byte[0];
                }

                @Override
                public void incoming(String peer, byte[] bytes) {}
            };

    /**
     * Returns the payload for the next heartbeat to a node: at most {@link #MAX_BYTES}, possibly
     * empty.
     */
    byte[] outgoing(String peer);

    /** Receives the payload of a heartbeat from a node. It is never empty. */
    void incoming(String peer, byte[] bytes);
}
