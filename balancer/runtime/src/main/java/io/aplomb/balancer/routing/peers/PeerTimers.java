package io.aplomb.balancer.routing.peers;

/**
 * Timers that determine when to connect to a peer, send a heartbeat or disconnect. Times are
 * monotonic milliseconds.
 */
final class PeerTimers {

    /** The same interval as in HAProxy. */
    private static final long HEARTBEAT_MS = 3_000;

    /** Allows for three missed heartbeats. */
    private static final long IDLE_TIMEOUT_MS = 10_000;

    /** Time allowed for the peer to respond to the hello message. */
    private static final long HANDSHAKE_TIMEOUT_MS = 5_000;

    private static final long RETRY_MS = 1_000;

    private enum State {
        DISCONNECTED,
        CONNECTING,
        CONNECTED
    }

    /** The action that is due. */
    enum Step {
        NOTHING,
        CONNECT,
        HEARTBEAT,
        DISCONNECT
    }

    private State state = State.DISCONNECTED;
    private long connectAtMs;
    private long lastReceivedMs;
    private long lastSentMs;

    PeerTimers(long nowMs) {
        connectAtMs = nowMs;
    }

    Step due(long nowMs) {
        return switch (state) {
            case DISCONNECTED -> nowMs >= connectAtMs ? Step.CONNECT : Step.NOTHING;
            case CONNECTING ->
                    nowMs - lastSentMs >= HANDSHAKE_TIMEOUT_MS ? Step.DISCONNECT : Step.NOTHING;
            case CONNECTED -> {
                if (nowMs - lastReceivedMs >= IDLE_TIMEOUT_MS) {
                    yield Step.DISCONNECT;
                }
                yield nowMs - lastSentMs >= HEARTBEAT_MS ? Step.HEARTBEAT : Step.NOTHING;
            }
        };
    }

    boolean isConnected() {
        return state == State.CONNECTED;
    }

    void connecting(long nowMs) {
        state = State.CONNECTING;
        lastSentMs = nowMs;
    }

    /** Records a successful handshake in either direction. */
    void connected(long nowMs) {
        state = State.CONNECTED;
        lastReceivedMs = nowMs;
        lastSentMs = nowMs;
    }

    /**
     * Records the end of the connection.
     *
     * @param jitterMs random delay, so that two peers that connected to each other simultaneously
     *     do not collide again
     */
    void disconnected(long nowMs, long jitterMs) {
        state = State.DISCONNECTED;
        connectAtMs = nowMs + RETRY_MS + jitterMs;
    }

    void received(long nowMs) {
        lastReceivedMs = nowMs;
    }

    void sent(long nowMs) {
        lastSentMs = nowMs;
    }

    /** Returns the time until the next connection attempt, or 0 if none is scheduled. */
    long reconnectInMs(long nowMs) {
        return state == State.DISCONNECTED ? Math.max(0, connectAtMs - nowMs) : 0;
    }

    /** Returns the time until the next heartbeat on an established connection. */
    long heartbeatInMs(long nowMs) {
        return Math.max(0, lastSentMs + HEARTBEAT_MS - nowMs);
    }
}
