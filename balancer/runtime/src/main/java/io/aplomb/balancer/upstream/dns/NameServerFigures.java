package io.aplomb.balancer.upstream.dns;

import io.aplomb.balancer.model.Resolvers;
import io.aplomb.balancer.model.Resolvers.NameServer;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;

/** What was sent to a name server and what came of it. Any thread. */
public final class NameServerFigures {

    private final NameServer server;
    private final AtomicLongArray counts = new AtomicLongArray(Tally.values().length);
    private final AtomicLong failed = new AtomicLong();

    private NameServerFigures(NameServer server) {
        this.server = server;
    }

    /** All at zero. */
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

    /** Questions that no name server could answer, this one being the last to say so. */
    public long failed() {
        return failed.get();
    }
}
