package io.aplomb.balancer.upstream.dns;

import io.aplomb.balancer.model.Resolvers;
import io.aplomb.balancer.model.Resolvers.NameServer;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;

/** Counters of the queries to one name server and their results. Thread-safe. */
public final class NameServerMetrics {

    private final NameServer server;
    private final AtomicLongArray counts = new AtomicLongArray(NameServerCounter.values().length);
    private final AtomicLong failed = new AtomicLong();

    private NameServerMetrics(NameServer server) {
        this.server = server;
    }

    /** Creates zeroed counters for each name server of the section. */
    static List<NameServerMetrics> of(Resolvers section) {
        return section.nameServers().stream().map(NameServerMetrics::new).toList();
    }

    public NameServer server() {
        return server;
    }

    void count(NameServerCounter counter) {
        counts.incrementAndGet(counter.ordinal());
    }

    public long of(NameServerCounter counter) {
        return counts.get(counter.ordinal());
    }

    void countFailed() {
        failed.incrementAndGet();
    }

    /**
     * Returns the number of queries that failed on all name servers, with this one responding last.
     */
    public long failed() {
        return failed.get();
    }
}
