package io.aplomb.cluster.node;

import io.aplomb.cluster.agent.Executor;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stops all resources on this node, retrying until they are stopped. Thread-safe. */
final class ResourceShutdown {
    private static final Logger LOG = LoggerFactory.getLogger(ResourceShutdown.class);
    private static final long RETRY_DELAY_MS = 1_000;
    private static final long SETTLE_MS = 20;

    private final Executor executor;
    private final Runnable done;
    private final AtomicLong round = new AtomicLong();

    ResourceShutdown(Executor executor, Runnable done) {
        this.executor = executor;
        this.done = done;
    }

    /** Starts stopping. A later call supersedes this one, which then does not report completion. */
    void start(String reason) {
        long thisRound = round.incrementAndGet();
        LOG.warn("stopping all resources on this node: {}", reason);
        Thread.ofVirtual().name("stopping").start(() -> stop(thisRound));
    }

    private void stop(long thisRound) {
        try {
            while (round.get() == thisRound) {
                List<String> failed = executor.stopAll();
                boolean idle = executor.running().isEmpty() && executor.held().isEmpty();
                if (failed.isEmpty() && idle) {
                    done.run();
                    return;
                }
                // Wait for operations that were starting a resource when the stop began.
                TimeUnit.MILLISECONDS.sleep(failed.isEmpty() ? SETTLE_MS : RETRY_DELAY_MS);
                if (!failed.isEmpty()) {
                    LOG.error(
                            "not stopped yet: {}; this node will not rejoin until they are",
                            failed);
                }
            }
        } catch (InterruptedException interrupted) {
            LOG.debug("stopping was interrupted");
        }
    }
}
