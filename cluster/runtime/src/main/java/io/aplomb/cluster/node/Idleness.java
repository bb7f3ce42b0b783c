package io.aplomb.cluster.node;

import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.schedule.Scheduler;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Waits until the cluster has nothing left to do. It uses only the replicated state, so it works on any node. */
final class Idleness {
    private static final long LOOK_MS = 30;
    private static final long ANSWER_S = 10;

    private final ClusterNode node;

    Idleness(ClusterNode node) {
        this.node = node;
    }

    boolean await(Duration limit)
            throws InterruptedException, ExecutionException, TimeoutException {
        long endNs = System.nanoTime() + limit.toNanos();
        ClusterState seen = agreed(endNs);
        while (!isIdle(seen)) {
            if (System.nanoTime() - endNs > 0) {
                return false;
            }
            TimeUnit.MILLISECONDS.sleep(LOOK_MS);
            seen = node.state();
        }
        return true;
    }

    /** Returns the current state, retrying while there is no leader, as in a cluster that has just started. */
    private ClusterState agreed(long endNs)
            throws InterruptedException, ExecutionException, TimeoutException {
        while (true) {
            try {
                return node.settled().get(ANSWER_S, TimeUnit.SECONDS);
            } catch (ExecutionException failed) {
                boolean later = failed.getCause() instanceof ClusterNode.UnavailableException;
                if (!later || System.nanoTime() - endNs > 0) {
                    throw failed;
                }
                TimeUnit.MILLISECONDS.sleep(LOOK_MS);
            }
        }
    }

    private static boolean isIdle(ClusterState state) {
        return state.pending().isEmpty()
                && Scheduler.decide(state.cib(), OffsetDateTime.now(ZoneId.systemDefault()))
                        .isEmpty();
    }
}
