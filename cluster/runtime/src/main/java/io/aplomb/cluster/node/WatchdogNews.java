package io.aplomb.cluster.node;

import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.Command;
import io.aplomb.cluster.controller.Watchdogs;
import java.util.concurrent.TimeUnit;

/** Publishes to the cluster whether this node's lease watchdog feeds a hardware watchdog. */
final class WatchdogNews {
    /** Delay before an update that may have been lost is sent again. */
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(5);

    private final ClusterNode node;
    private volatile boolean fed;
    private long saidNs = System.nanoTime() - PATIENCE_NS;
    private boolean said;

    WatchdogNews(ClusterNode node) {
        this.node = node;
    }

    /** Records the state that the lease watchdog reported. May be called from any thread. */
    void fed(boolean now) {
        fed = now;
    }

    /** Submits an update if the replicated attribute differs, as it does after a new session has reset it. Call this periodically from one thread. */
    void look() {
        ClusterState state = node.state();
        boolean now = fed;
        boolean patient = now == said && System.nanoTime() - saidNs < PATIENCE_NS;
        if (patient || !state.isUp(node.self()) || Watchdogs.isFed(state, node.self()) == now) {
            return;
        }
        said = now;
        saidNs = System.nanoTime();
        var _ =
                node.submit(
                        new Command.SetAttribute(
                                node.self(), Watchdogs.ATTRIBUTE, now ? "true" : null));
    }
}
