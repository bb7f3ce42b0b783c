package io.aplomb.balancer.transport;

import io.aplomb.balancer.expr.facts.TaskFacts;

/** The work of one stream as the {@link RunQueue} knows it. For its loop's thread. */
public final class Task implements TaskFacts {
    /** More than a request with a small body and a small response has. */
    static final int BULK_EVENTS = 8;

    private long events;
    private int nice;
    private long calls;
    private long cpuNs;
    private long latencyNs;

    public Task(int nice) {
        this.nice = nice;
    }

    int nice() {
        return nice;
    }

    /** Counts from the next round on; the lower, the sooner. */
    public void nice(int value) {
        nice = value;
    }

    void queued() {
        events++;
    }

    /** Whether it has turned out to be a long transfer. */
    boolean isBulk() {
        return events > BULK_EVENTS;
    }

    void called(long waitedNs) {
        calls++;
        latencyNs += waitedNs;
    }

    void ran(long tookNs) {
        cpuNs += tookNs;
    }

    @Override
    public long calls() {
        return calls;
    }

    @Override
    public long cpuNs() {
        return cpuNs;
    }

    @Override
    public long latencyNs() {
        return latencyNs;
    }
}
