package io.aplomb.balancer.upstream.health;

import io.aplomb.balancer.model.ServerCheck.FailureLimit;

/**
 * Whether a server rests because live requests failed on it, as nginx decides it ({@code
 * max_fails}, {@code fail_timeout}): after so many failures it gets nothing for a while, then one
 * request as a trial, and if that succeeds all again.
 *
 * <p>Times are monotonic milliseconds. Not thread-safe: the owner calls all methods under one lock.
 */
public final class LiveFailures {

    private final FailureLimit limit;
    private int failures;
    private long lastFailureMs;

    /** The last failure, or the begin of a trial after it. */
    private long restsFromMs;

    public LiveFailures(FailureLimit limit) {
        this.limit = limit;
    }

    /** Whether no request may go there now. */
    public boolean resting(long nowMs) {
        return failures >= limit.failures() && nowMs - restsFromMs <= limit.restMs();
    }

    /** When a server that rests gets its trial. */
    public long restsUntilMs() {
        return restsFromMs + limit.restMs() + 1;
    }

    /** A request goes there; for a server that has rested it is the trial. */
    public void chosen(long nowMs) {
        if (failures > 0 && nowMs - restsFromMs > limit.restMs()) {
            restsFromMs = nowMs;
        }
    }

    /** A request failed there. */
    public void failed(long nowMs) {
        failures++;
        lastFailureMs = nowMs;
        restsFromMs = nowMs;
    }

    /** A request was answered; it forgives failures only when it went there as a trial. */
    public void succeeded() {
        if (lastFailureMs < restsFromMs) {
            failures = 0;
        }
    }
}
