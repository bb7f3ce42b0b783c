package io.aplomb.balancer.upstream.resilience;

import io.aplomb.balancer.model.Resilience;

/**
 * Circuit breaker that rejects requests while too many of them fail (Nygard, "Release It!", chapter
 * 5). Thread-safe.
 *
 * <pre>
 *  CLOSED --too many fail--> OPEN --time is over--> HALF_OPEN --all probes succeed--> CLOSED
 *                              ^------a probe fails-----+
 * </pre>
 *
 * <p>A permit is valid only in the state that issued it, so that the late result of an old request
 * is not mistaken for that of a probe.
 */
public final class CircuitBreaker {
    /** Returned by {@link #admit} for a rejected request. */
    public static final long NO_PERMIT = -1;

    private enum State {
        /** All requests pass. */
        CLOSED,
        /** All requests are rejected. */
        OPEN,
        /** Only a few probe requests pass. */
        HALF_OPEN
    }

    private final Resilience.Breaker settings;
    private final SlidingCount requests;
    private final SlidingCount failures;
    private State state = State.CLOSED;
    private long epoch;
    private long openUntilMs;
    private int probesAdmitted;
    private int probesSucceeded;

    public CircuitBreaker(Resilience.Breaker settings) {
        this.settings = settings;
        this.requests = new SlidingCount(settings.windowMs());
        this.failures = new SlidingCount(settings.windowMs());
    }

    /** Returns whether all requests pass. */
    public synchronized boolean isClosed() {
        return state == State.CLOSED;
    }

    /**
     * Returns a permit, which the caller must pass back once with the request's result, or {@link
     * #NO_PERMIT}.
     */
    public synchronized long admit(long nowMs) {
        if (state == State.OPEN && nowMs >= openUntilMs) {
            enter(State.HALF_OPEN);
        }
        if (state == State.HALF_OPEN && probesAdmitted < settings.probes()) {
            probesAdmitted++;
            return epoch;
        }
        return state == State.CLOSED ? epoch : NO_PERMIT;
    }

    /** Records a success and returns whether it closed the circuit. */
    public synchronized boolean succeeded(long permit, long nowMs) {
        if (permit != epoch) {
            return false;
        }
        requests.increment(nowMs);
        if (state == State.CLOSED || ++probesSucceeded < settings.probes()) {
            return false;
        }
        enter(State.CLOSED);
        return true;
    }

    /** Records a failure and returns whether it opened the circuit. */
    public synchronized boolean failed(long permit, long nowMs) {
        if (permit != epoch) {
            return false;
        }
        requests.increment(nowMs);
        failures.increment(nowMs);
        long all = requests.sum(nowMs);
        boolean tooMany =
                all >= settings.minRequests()
                        && failures.sum(nowMs) * 100 >= all * settings.failuresPercent();
        if (state == State.CLOSED && !tooMany) {
            return false;
        }
        openUntilMs = nowMs + settings.openMs();
        enter(State.OPEN);
        return true;
    }

    /** Records a request that ended without a result. If it was a probe, another is admitted. */
    public synchronized void abandoned(long permit) {
        if (permit == epoch && state == State.HALF_OPEN) {
            probesAdmitted--;
        }
    }

    private void enter(State next) {
        state = next;
        epoch++;
        probesAdmitted = 0;
        probesSucceeded = 0;
        requests.clear();
        failures.clear();
    }
}
