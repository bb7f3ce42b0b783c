package io.aplomb.cluster.node;

import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.Command;
import io.aplomb.cluster.controller.Watchdogs;
import java.util.concurrent.TimeUnit;

/** Publishes to the cluster whether this node's lease watchdog feeds a hardware watchdog. */
final class HardwareWatchdogPublisher {
    /** Delay before an update that may have been lost is sent again. */
    private static final long RESEND_NS = TimeUnit.SECONDS.toNanos(5);

    private final ClusterNode node;
    private volatile boolean fed;
    private long publishedNs = System.nanoTime() - RESEND_NS;
    private boolean published;

    HardwareWatchdogPublisher(ClusterNode node) {
        this.node = node;
    }

    /** Records the state that the lease watchdog reported. May be called from any thread. */
    void fed(boolean now) {
        fed = now;
    }

    /**
     * Submits an update if the replicated attribute differs, as it does after a new session has
     * reset it. Call this periodically from one thread.
     */
    void poll() {
        ClusterState state = node.state();
        boolean now = fed;
        boolean recentlySent = now == published && System.nanoTime() - publishedNs < RESEND_NS;
        if (recentlySent
                || !state.isUp(node.self())
                || Watchdogs.isFed(state, node.self()) == now) {
            return;
        }
        published = now;
        publishedNs = System.nanoTime();
        var _ =
                node.submit(
                        new Command.SetAttribute(
                                node.self(), Watchdogs.ATTRIBUTE, now ? "true" : null));
    }
}
