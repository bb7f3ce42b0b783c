package io.aplomb.cluster.node;

import io.aplomb.cluster.agent.Executor;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stops all resources on this node, retrying until they are stopped. Thread-safe. */
final class Stopping {
    private static final Logger LOG = LoggerFactory.getLogger(Stopping.class);
    private static final long AGAIN_MS = 1_000;
    private static final long SETTLE_MS = 20;

    private final Executor executor;
    private final Runnable done;
    private final AtomicLong round = new AtomicLong();

    Stopping(Executor executor, Runnable done) {
        this.executor = executor;
        this.done = done;
    }

    /** Starts stopping. A later call supersedes this one, which then does not report completion. */
    void begin(String reason) {
        long mine = round.incrementAndGet();
        LOG.warn("stopping all resources on this node: {}", reason);
        Thread.ofVirtual().name("stopping").start(() -> stop(mine));
    }

    private void stop(long mine) {
        try {
            while (round.get() == mine) {
                List<String> failed = executor.stopAll();
                boolean quiet = executor.running().isEmpty() && executor.held().isEmpty();
                if (failed.isEmpty() && quiet) {
                    done.run();
                    return;
                }
                // Wait for operations that were starting a resource when the stop began.
                TimeUnit.MILLISECONDS.sleep(failed.isEmpty() ? SETTLE_MS : AGAIN_MS);
                if (!failed.isEmpty()) {
                    LOG.error("not stopped yet: {}; this node will not rejoin until they are", failed);
                }
            }
        } catch (InterruptedException asked) {
            LOG.debug("stopping was interrupted");
        }
    }
}
