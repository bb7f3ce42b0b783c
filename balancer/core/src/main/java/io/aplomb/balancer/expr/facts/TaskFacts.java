package io.aplomb.balancer.expr.facts;

/** What a stream has cost its event loop while that was profiled (manual 7.3.2). */
public interface TaskFacts {
    /** Events of its connections, the one at hand included. */
    long calls();

    /** Spent on these, the one at hand excluded. */
    long cpuNs();

    /** That these waited behind others. */
    long latencyNs();
}
