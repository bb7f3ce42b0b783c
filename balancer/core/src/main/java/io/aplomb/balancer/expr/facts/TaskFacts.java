package io.aplomb.balancer.expr.facts;

/** Event loop time used by a stream while profiling was enabled (manual section 7.3.2). */
public interface TaskFacts {
    /**
     * Returns the number of events handled for the stream's connections, including the current one.
     */
    long calls();

    /** Returns the time spent on those events, excluding the current one. */
    long cpuNs();

    /** Returns the time that those events waited behind others. */
    long latencyNs();
}
