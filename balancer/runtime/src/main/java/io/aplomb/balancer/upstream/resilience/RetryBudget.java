package io.aplomb.balancer.upstream.resilience;

import io.aplomb.balancer.model.Resilience;

/** Keeps retries from multiplying the load of a backend that is failing already. Any thread. */
public final class RetryBudget {
    private final Resilience.Budget settings;
    private final SlidingCount requests;
    private final SlidingCount retries;
    private long quietUntilMs = Long.MIN_VALUE;

    public RetryBudget(Resilience.Budget settings) {
        this.settings = settings;
        this.requests = new SlidingCount(settings.windowMs());
        this.retries = new SlidingCount(settings.windowMs());
    }

    /** A request has come, and earns its share of a retry. */
    public synchronized void deposit(long nowMs) {
        requests.increment(nowMs);
    }

    /** Takes one retry, if there is one. */
    public synchronized boolean withdraw(long nowMs) {
        long earned = requests.sum(nowMs) * settings.sharePercent() / 100;
        if (retries.sum(nowMs) >= Math.max(settings.minRetries(), earned)) {
            return false;
        }
        retries.increment(nowMs);
        return true;
    }

    /** Whether a refusal is to be logged: one in each window is. */
    public synchronized boolean shouldLog(long nowMs) {
        if (nowMs < quietUntilMs) {
            return false;
        }
        quietUntilMs = nowMs + settings.windowMs();
        return true;
    }
}
