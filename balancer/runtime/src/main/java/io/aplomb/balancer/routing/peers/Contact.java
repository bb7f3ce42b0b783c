package io.aplomb.balancer.routing.peers;

/**
 * When a connection to one peer is to be made, kept alive and given up. Times in milliseconds of
 * one clock.
 */
final class Contact {

    /** HAProxy's own interval. */
    private static final long HEARTBEAT_MS = 3_000;

    /** Three heartbeats that did not come. */
    private static final long SILENCE_MS = 10_000;

    /** How long who is called may take to answer the greeting. */
    private static final long GREETING_MS = 5_000;

    private static final long RETRY_MS = 1_000;

    private enum State {
        APART,
        CALLING,
        TOGETHER
    }

    /** What is to be done now. */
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

    /** The greeting went well, whoever called. */
    void together(long nowMs) {
        state = State.TOGETHER;
        heardMs = nowMs;
        spokeMs = nowMs;
    }

    /**
     * The connection has ended.
     *
     * @param chanceMs two peers that called each other at the same time, and hung up for that, must
     *     not do so again
     */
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

    /** How long until the next call; 0 when there is none to come. */
    long callsInMs(long nowMs) {
        return state == State.APART ? Math.max(0, callAtMs - nowMs) : 0;
    }

    /** How long until the next heartbeat, while there is a connection. */
    long beatsInMs(long nowMs) {
        return Math.max(0, spokeMs + HEARTBEAT_MS - nowMs);
    }
}
