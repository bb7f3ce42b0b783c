package io.aplomb.daemon;

import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.cluster.node.ClusterNodeFactory;
import io.aplomb.host.process.StateDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts and stops this machine's node. Thread-safe; changes are serialized. */
final class NodeLifecycle {
    private static final Logger LOG = LoggerFactory.getLogger("aplomb.daemon");

    private final StateDirectory state;
    private final ClusterNodeFactory nodes;
    private volatile @Nullable ClusterNode running;

    NodeLifecycle(StateDirectory state, ClusterNodeFactory nodes) {
        this.state = state;
        this.nodes = nodes;
    }

    /** Returns the node, or empty if it is not running. */
    public Optional<ClusterNode> node() {
        return Optional.ofNullable(running);
    }

    /** Starts the node unless it is already running. */
    public synchronized void start() throws IOException {
        if (running == null) {
            ClusterNode started = nodes.start(state.path());
            running = started;
            new InitialTiming(state).applyWhenQuorate(started, () -> started.equals(running));
            LOG.info("node {} is running", node().map(ClusterNode::self).orElse(""));
        }
    }

    /**
     * Stops the node.
     *
     * @return true if it left gracefully or was not running
     */
    public synchronized boolean stop(Duration timeout) {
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
    synchronized void detach() {
        ClusterNode node = running;
        if (node != null) {
            node.detach();
            running = null;
            LOG.info("node {} keeps its resources for the next daemon", node.self());
        }
    }

    /** Returns whether the node starts with the daemon. */
    public boolean isEnabled() {
        return Files.exists(state.enabled());
    }

    /** Sets whether the node starts with the daemon. */
    public synchronized void enable(boolean enabled) throws IOException {
        if (!enabled) {
            boolean _ = Files.deleteIfExists(state.enabled());
        } else if (!isEnabled()) {
            Files.createFile(state.enabled());
        }
    }
}
