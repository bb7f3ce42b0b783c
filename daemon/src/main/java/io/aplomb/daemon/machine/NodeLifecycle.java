package io.aplomb.daemon.machine;

import io.aplomb.api.route.Route;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.cluster.node.ClusterNodeFactory;
import io.aplomb.host.file.AtomicFile;
import io.aplomb.host.process.StateDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts and stops this machine's node. Thread-safe; changes are serialized. */
public final class NodeLifecycle {
    private static final Logger LOG = LoggerFactory.getLogger("aplomb.daemon");

    private static final Duration RETRY_DELAY = Duration.ofSeconds(2);

    private final StateDirectory state;
    private final ClusterNodeFactory nodes;
    private volatile @Nullable ClusterNode running;

    /** Why the start at boot failed, or null if it is not being retried. Guarded by this. */
    private @Nullable String startFailure;

    /** Guarded by this. */
    private Consumer<List<Route>> routeListener = _ -> {};

    /** Guarded by this. */
    private final List<Consumer<ClusterNode>> nodeListeners = new ArrayList<>();

    public NodeLifecycle(StateDirectory state, ClusterNodeFactory nodes) {
        this.state = state;
        this.nodes = nodes;
    }

    /** Returns the node, or empty if it is not running. */
    public Optional<ClusterNode> node() {
        return Optional.ofNullable(running);
    }

    /**
     * Delivers the routes of the running node, and of every node that starts later, to a listener
     * that must not block. Call this once.
     */
    public synchronized void followRoutes(Consumer<List<Route>> listener) {
        routeListener = listener;
        var _ = node().map(node -> node.subscribeRoutes(listener));
    }

    /** Passes the running node, and every node that starts later, to a listener. */
    public synchronized void followNodes(Consumer<ClusterNode> listener) {
        nodeListeners.add(listener);
        node().ifPresent(listener);
    }

    /** Withdraws all routes, because the epochs of the next cluster start again. */
    synchronized void clearRoutes() {
        routeListener.accept(List.of());
    }

    /** Starts the node unless it is already running. */
    public synchronized void start() throws IOException {
        if (running == null) {
            ClusterNode started = nodes.start(state.path());
            running = started;
            started.subscribeRoutes(routeListener);
            nodeListeners.forEach(listener -> listener.accept(started));
            new InitialTiming(state).applyWhenQuorate(started, () -> started.equals(running));
            LOG.info("node {} is running", node().map(ClusterNode::self).orElse(""));
        }
    }

    /**
     * Starts the node, and retries in the background until it starts or is stopped. After a power
     * failure its address may not be configured yet, and with a damaged store the daemon must stay
     * available for the repair.
     */
    public synchronized void startOrRetry() {
        try {
            start();
            startFailure = null;
        } catch (IOException failed) {
            String reason = String.valueOf(failed.getMessage());
            if (!reason.equals(startFailure)) {
                LOG.error("the node cannot start, retrying: {}", reason);
            }
            startFailure = reason;
            CompletableFuture.delayedExecutor(
                            RETRY_DELAY.toMillis(),
                            TimeUnit.MILLISECONDS,
                            Thread::startVirtualThread)
                    .execute(this::retry);
        }
    }

    private synchronized void retry() {
        if (startFailure != null) {
            startOrRetry();
        }
    }

    /** Ends the retries of {@link #startOrRetry}. */
    synchronized void cancelRetries() {
        startFailure = null;
    }

    /**
     * Stops the node.
     *
     * @return true if it left gracefully or was not running
     */
    public synchronized boolean stop(Duration timeout) {
        cancelRetries();
        ClusterNode node = running;
        if (node == null) {
            return true;
        }
        boolean graceful = node.stop(timeout);
        running = null;
        LOG.info("node {} has left{}", node.self(), graceful ? "" : ", not gracefully");
        return graceful;
    }

    /** Stops the node's components, and leaves its resources running for the next daemon. */
    public synchronized void detach() {
        cancelRetries();
        ClusterNode node = running;
        if (node != null) {
            node.detach();
            running = null;
            LOG.info("node {} keeps its resources for the next daemon", node.self());
        }
    }

    /** Replaces the running node by one that reads its files again and adopts the resources. */
    synchronized void restart() {
        if (running != null) {
            detach();
            startOrRetry();
        }
    }

    /** Returns whether the node starts with the daemon. */
    public boolean isEnabled() {
        return Files.exists(state.enabled());
    }

    /** Sets whether the node starts with the daemon. */
    public synchronized void enable(boolean enabled) throws IOException {
        if (!enabled) {
            AtomicFile.delete(state.enabled());
        } else if (!isEnabled()) {
            AtomicFile.writeSecret(state.enabled(), new byte[0]);
        }
    }
}
