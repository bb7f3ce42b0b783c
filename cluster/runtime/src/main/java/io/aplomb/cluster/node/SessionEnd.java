package io.aplomb.cluster.node;

import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.Reply;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Waits for the end of a member's session before the member is removed or replaced. Until then it
 * may be running resources, which the cluster would forget and start a second time.
 */
public final class SessionEnd {
    /** Outlasts the default {@code daemon-timeout}, after which a node without a daemon stops. */
    public static final Duration TIMEOUT = Duration.ofSeconds(50);

    private static final long POLL_INTERVAL_MS = 100;

    private SessionEnd() {}

    /**
     * Blocks until the local state shows no active session of a member. That state must be current;
     * see {@link ClusterNode#currentState}.
     *
     * @return the refusal, with advice, if the session is still active after the timeout
     */
    public static Optional<Reply.Refused> await(ClusterNode node, String member, Duration timeout)
            throws InterruptedException {
        long endNs = System.nanoTime() + timeout.toNanos();
        for (ClusterState state = node.state(); state.isUp(member); state = node.state()) {
            if (System.nanoTime() - endNs >= 0) {
                return Optional.of(
                        new Reply.Refused(
                                ("%1$s is still online and may be running resources. Stop it with"
                                                + " 'aplomb cluster stop %1$s', or power it off and"
                                                + " run 'aplomb stonith confirm %1$s'; then try again")
                                        .formatted(member)));
            }
            TimeUnit.MILLISECONDS.sleep(POLL_INTERVAL_MS);
        }
        return Optional.empty();
    }
}
