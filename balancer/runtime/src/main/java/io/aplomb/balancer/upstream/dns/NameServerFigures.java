package io.aplomb.balancer.upstream.dns;

import io.aplomb.balancer.model.Resolvers;
import io.aplomb.balancer.model.Resolvers.NameServer;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;

/** Counters of the queries to one name server and their results. Thread-safe. */
public final class NameServerFigures {

    private final NameServer server;
    private final AtomicLongArray counts = new AtomicLongArray(Tally.values().length);
    private final AtomicLong failed = new AtomicLong();

    private NameServerFigures(NameServer server) {
        this.server = server;
    }

    /** Creates zeroed counters for each name server of the section. */
    static List<NameServerFigures> of(Resolvers section) {
        return section.nameServers().stream().map(NameServerFigures::new).toList();
    }

    public NameServer server() {
        return server;
    }

    void count(Tally what) {
        counts.incrementAndGet(what.ordinal());
    }

    public long of(Tally what) {
        return counts.get(what.ordinal());
    }

    void countFailed() {
        failed.incrementAndGet();
    }

    /** Returns the number of queries that failed on all name servers, with this one responding last. */
    public long failed() {
        return failed.get();
    }
}
