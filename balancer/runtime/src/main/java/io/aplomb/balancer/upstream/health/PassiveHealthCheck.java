package io.aplomb.balancer.upstream.health;

import io.aplomb.balancer.model.ServerCheck.FailureLimit;

/**
 * Passive health check as in nginx ({@code max_fails}, {@code fail_timeout}). After the configured
 * number of failed requests, the server is suspended for a while. It then gets one trial request
 * and returns to service if that succeeds.
 *
 * <p>Times are monotonic milliseconds. Not thread-safe: the owner calls all methods under one lock.
 */
public final class PassiveHealthCheck {

    private final FailureLimit limit;
    private int failures;
    private long lastFailureMs;

    /** Time of the last failure, or of the start of a later trial. */
    private long suspendedFromMs;

    public PassiveHealthCheck(FailureLimit limit) {
        this.limit = limit;
    }

    /** Returns whether the server is suspended. */
    public boolean isSuspended(long nowMs) {
        return failures >= limit.failures() && nowMs - suspendedFromMs <= limit.suspendMs();
    }

    /** Returns the time at which a suspended server gets its trial request. */
    public long suspendedUntilMs() {
        return suspendedFromMs + limit.suspendMs() + 1;
    }

    /** Records that a request was sent to the server. After a suspension, this is the trial. */
    public void chosen(long nowMs) {
        if (failures > 0 && nowMs - suspendedFromMs > limit.suspendMs()) {
            suspendedFromMs = nowMs;
        }
    }

    /** Records a failed request. */
    public void failed(long nowMs) {
        failures++;
        lastFailureMs = nowMs;
        suspendedFromMs = nowMs;
    }

    /** Records a successful request, which resets the failure count only after a trial. */
    public void succeeded() {
        if (lastFailureMs < suspendedFromMs) {
            failures = 0;
        }
    }
}
