package io.aplomb.platform.usage;

/**
 * A time in which an application had one state. Times are in milliseconds since the epoch.
 * Immutable.
 */
public record Span(String application, State state, long fromMs, long toMs) {
    /** Where spans overlap, the later constant prevails. The positions are stored. */
    public enum State {
        /** The observer had no quorum. That is an outage, unless another machine had one. */
        NO_QUORUM,
        UP,
        DOWN,
        /** The balancers showed its maintenance page. */
        PLANNED
    }

    long durationMs() {
        return toMs - fromMs;
    }
}
