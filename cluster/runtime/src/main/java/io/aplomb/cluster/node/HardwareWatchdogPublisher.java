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
    private long publishedNs = System.nanoTime() - RESEND_NS;
    private boolean published;

    HardwareWatchdogPublisher(ClusterNode node) {
        this.node = node;
    }

    /**
     * Submits an update if the replicated attribute differs, as it does after a new session has
     * reset it. Call this periodically from one thread.
     *
     * @param now whether the lease watchdog feeds a device
     */
    void poll(boolean now) {
        ClusterState state = node.state();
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
