package io.aplomb.cluster.node;

import io.aplomb.cluster.agent.Executor;
import io.aplomb.cluster.watchdog.LeaseWatchdog;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops the guarded resources on this node, in cooperation with the lease watchdog. Thread-safe.
 */
final class ResourceShutdown {
    private static final Logger LOG = LoggerFactory.getLogger(ResourceShutdown.class);
    private static final long RETRY_DELAY_MS = 1_000;
    private static final long SETTLE_MS = 20;

    /** Limits the wait for killed agents to about five seconds when the node must stop now. */
    private static final int MAX_SETTLE_CHECKS = 250;

    /** Time after which the stop proceeds without a watchdog that does not answer. */
    private static final long WATCHDOG_TIMEOUT_MS = 500;

    private final Executor executor;
    private final LeaseWatchdog watchdog;
    private final StartTracker starts;
    private final OperationGate gate;
    private final Runnable done;
    private final AtomicLong round = new AtomicLong();

    ResourceShutdown(
            Executor executor,
            LeaseWatchdog watchdog,
            StartTracker starts,
            OperationGate gate,
            Runnable done) {
        this.executor = executor;
        this.watchdog = watchdog;
        this.starts = starts;
        this.gate = gate;
        this.done = done;
    }

    /**
     * Starts stopping, and retries until the resources are stopped. A later call supersedes this
     * one, which then does not report completion. Called on the controller thread.
     *
     * @param except the resources to leave alone, in addition to the watchdog's unguarded ones
     */
    void start(String reason, Set<String> except) {
        long thisRound = round.incrementAndGet();
        LOG.warn("stopping all resources on this node: {}", reason);
        gate.clear();
        Thread.ofVirtual().name("stopping").start(() -> stop(thisRound, reason, except));
    }

    /** Ends the retries. */
    void cancel() {
        round.incrementAndGet();
    }

    /** Tries once to stop the resources, and returns those that are still running. */
    List<String> stopOnce(Set<String> except) throws InterruptedException {
        cancel();
        gate.close();
        gate.awaitAdoption();
        executor.cancelAll();
        for (int i = 0; i < MAX_SETTLE_CHECKS && !starts.isIdle(); i++) {
            TimeUnit.MILLISECONDS.sleep(SETTLE_MS);
        }
        while (isWatchdogStopping()) {
            TimeUnit.MILLISECONDS.sleep(SETTLE_MS);
        }
        return executor.stopAll(withUnguarded(except));
    }

    private void stop(long thisRound, String reason, Set<String> except) {
        try {
            gate.awaitAdoption();
            executor.cancelAll();
            while (round.get() == thisRound) {
                if (!executor.running().isEmpty() || !starts.isIdle() || isWatchdogStopping()) {
                    TimeUnit.MILLISECONDS.sleep(SETTLE_MS);
                } else if (stopRemaining(reason, withUnguarded(except))) {
                    done.run();
                    return;
                } else {
                    TimeUnit.MILLISECONDS.sleep(RETRY_DELAY_MS);
                }
            }
        } catch (InterruptedException interrupted) {
            LOG.debug("stopping was interrupted");
        }
    }

    /** Returns whether all guarded resources are stopped afterwards. */
    private boolean stopRemaining(String reason, Set<String> except) throws InterruptedException {
        List<String> failed = executor.stopAll(except);
        if (!watchdog.guarded().isEmpty()) {
            // The executor has failed to stop them, or an earlier daemon started them.
            watchdog.surrender(reason);
            while (isWatchdogStopping()) {
                TimeUnit.MILLISECONDS.sleep(SETTLE_MS);
            }
        }
        Set<String> left = new TreeSet<>(failed);
        left.addAll(watchdog.guarded());
        if (!left.isEmpty()) {
            LOG.error("not stopped yet: {}; this node will not rejoin until they are", left);
        }
        return left.isEmpty();
    }

    private Set<String> withUnguarded(Set<String> except) {
        Set<String> all = new HashSet<>(except);
        all.addAll(watchdog.configuration().unguarded());
        return all;
    }

    /** Asks the watchdog, so that the same stop action does not run twice concurrently. */
    private boolean isWatchdogStopping() {
        watchdog.acknowledgement()
                .completeOnTimeout(null, WATCHDOG_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .exceptionally(_ -> null)
                .join();
        return watchdog.isStopping();
    }
}
