package io.aplomb.cluster.node;

import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.schedule.Scheduler;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Waits until the cluster has nothing left to do. It uses only the replicated state, so it works on
 * any node.
 */
final class IdleWaiter {
    private static final long POLL_INTERVAL_MS = 30;
    private static final int MAX_UNCHANGED_POLLS = 10;

    /** Longer than the store takes to give up a read. */
    private static final long READ_TIMEOUT_S = 30;

    private final ClusterNode node;

    IdleWaiter(ClusterNode node) {
        this.node = node;
    }

    boolean await(Duration timeout)
            throws InterruptedException, ExecutionException, TimeoutException {
        long endNs = System.nanoTime() + timeout.toNanos();
        ClusterState state = awaitCurrentState(endNs);
        while (!isIdle(state)) {
            if (System.nanoTime() - endNs > 0) {
                return false;
            }
            // The scheduler is costly, and only a rule with a date decides the same state anew.
            for (int i = 0; i == 0 || (i < MAX_UNCHANGED_POLLS && node.state() == state); i++) {
                TimeUnit.MILLISECONDS.sleep(POLL_INTERVAL_MS);
            }
            state = node.state();
        }
        return true;
    }

    /**
     * Returns the current state, retrying while there is no leader, as in a cluster that has just
     * started.
     */
    private ClusterState awaitCurrentState(long endNs)
            throws InterruptedException, ExecutionException, TimeoutException {
        while (true) {
            try {
                return node.currentState().get(READ_TIMEOUT_S, TimeUnit.SECONDS);
            } catch (ExecutionException failed) {
                boolean retryable = failed.getCause() instanceof ClusterNode.UnavailableException;
                if (!retryable || System.nanoTime() - endNs > 0) {
                    throw failed;
                }
                TimeUnit.MILLISECONDS.sleep(POLL_INTERVAL_MS);
            }
        }
    }

    private static boolean isIdle(ClusterState state) {
        return state.pending().isEmpty()
                && Scheduler.decide(state.cib(), OffsetDateTime.now(ZoneId.systemDefault()))
                        .isEmpty();
    }
}
