package io.aplomb.balancer.upstream.resilience;

import io.aplomb.balancer.model.Resilience;

/** Limit on retries that keeps them from multiplying the load on a failing backend. Thread-safe. */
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

    /** Records a request, which adds a fraction of a retry to the budget. */
    public synchronized void deposit(long nowMs) {
        requests.increment(nowMs);
    }

    /** Consumes one retry. Returns false if the budget is exhausted. */
    public synchronized boolean withdraw(long nowMs) {
        long earned = requests.sum(nowMs) * settings.sharePercent() / 100;
        if (retries.sum(nowMs) >= Math.max(settings.minRetries(), earned)) {
            return false;
        }
        retries.increment(nowMs);
        return true;
    }

    /** Returns whether to log a denied retry, which happens once per window. */
    public synchronized boolean shouldLog(long nowMs) {
        if (nowMs < quietUntilMs) {
            return false;
        }
        quietUntilMs = nowMs + settings.windowMs();
        return true;
    }
}
