package io.aplomb.balancer.routing.peers;

/** Timers that determine when to connect to a peer, send a heartbeat or disconnect. Times are monotonic milliseconds. */
final class Contact {

    /** The same interval as in HAProxy. */
    private static final long HEARTBEAT_MS = 3_000;

    /** Allows for three missed heartbeats. */
    private static final long SILENCE_MS = 10_000;

    /** Time allowed for the peer to respond to the hello message. */
    private static final long GREETING_MS = 5_000;

    private static final long RETRY_MS = 1_000;

    private enum State {
        APART,
        CALLING,
        TOGETHER
    }

    /** The action that is due. */
    enum Step {
        NOTHING,
        CALL,
        BEAT,
        HANG_UP
    }

    private State state = State.APART;
    private long callAtMs;
    private long heardMs;
    private long spokeMs;

    Contact(long nowMs) {
        callAtMs = nowMs;
    }

    Step due(long nowMs) {
        return switch (state) {
            case APART -> nowMs >= callAtMs ? Step.CALL : Step.NOTHING;
            case CALLING -> nowMs - spokeMs >= GREETING_MS ? Step.HANG_UP : Step.NOTHING;
            case TOGETHER -> {
                if (nowMs - heardMs >= SILENCE_MS) {
                    yield Step.HANG_UP;
                }
                yield nowMs - spokeMs >= HEARTBEAT_MS ? Step.BEAT : Step.NOTHING;
            }
        };
    }

    boolean isTogether() {
        return state == State.TOGETHER;
    }

    void calling(long nowMs) {
        state = State.CALLING;
        spokeMs = nowMs;
    }

    /** Records a successful handshake in either direction. */
    void together(long nowMs) {
        state = State.TOGETHER;
        heardMs = nowMs;
        spokeMs = nowMs;
    }

    /** Records the end of the connection. @param chanceMs random delay, so that two peers that connected to each other simultaneously do not collide again */
    void apart(long nowMs, long chanceMs) {
        state = State.APART;
        callAtMs = nowMs + RETRY_MS + chanceMs;
    }

    void heard(long nowMs) {
        heardMs = nowMs;
    }

    void spoke(long nowMs) {
        spokeMs = nowMs;
    }

    /** Returns the time until the next connection attempt, or 0 if none is scheduled. */
    long callsInMs(long nowMs) {
        return state == State.APART ? Math.max(0, callAtMs - nowMs) : 0;
    }

    /** Returns the time until the next heartbeat on an established connection. */
    long beatsInMs(long nowMs) {
        return Math.max(0, spokeMs + HEARTBEAT_MS - nowMs);
    }
}
