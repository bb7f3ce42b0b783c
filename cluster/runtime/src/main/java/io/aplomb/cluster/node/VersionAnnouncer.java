package io.aplomb.cluster.node;

import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.Command;
import io.aplomb.cluster.controller.VersionRange;
import java.util.concurrent.TimeUnit;

/**
 * Announces the cluster versions that this build supports. This is independent of the node's
 * session, because an upgraded daemon resumes the session of its predecessor. Not thread-safe.
 */
final class VersionAnnouncer {
    /** Delay before an announcement that may have been lost is sent again. */
    private static final long RESEND_NS = TimeUnit.SECONDS.toNanos(5);

    private final ClusterNode node;
    private final VersionRange supported;
    private long sentNs = System.nanoTime() - RESEND_NS;

    VersionAnnouncer(ClusterNode node, VersionRange supported) {
        this.node = node;
        this.supported = supported;
    }

    /** Submits an announcement if the committed one differs. Call this periodically. */
    void poll() {
        ClusterState state = node.state();
        if (state.isUp(node.self())
                && !supported.equals(state.clusterVersion().announced().get(node.self()))
                && System.nanoTime() - sentNs >= RESEND_NS) {
            sentNs = System.nanoTime();
            var _ = node.submit(new Command.AnnounceVersions(node.self(), supported));
        }
    }
}
