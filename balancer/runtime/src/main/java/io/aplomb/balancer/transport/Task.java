package io.aplomb.balancer.transport;

import io.aplomb.balancer.expr.facts.TaskFacts;

/**
 * Priority and CPU accounting of one stream in the {@link RunQueue}. Confined to one event loop.
 */
public final class Task implements TaskFacts {
    /** More events than a request with a small body and a small response causes. */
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

    /** Sets the priority from the next round on; lower values run first. */
    public void nice(int value) {
        nice = value;
    }

    void queued() {
        events++;
    }

    /** Returns whether the stream has turned out to be a long transfer. */
    boolean isBulk() {
        return events > BULK_EVENTS;
    }

    void called(long waitedNs) {
        calls++;
        latencyNs += waitedNs;
    }

    void ran(long elapsedNs) {
        cpuNs += elapsedNs;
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
