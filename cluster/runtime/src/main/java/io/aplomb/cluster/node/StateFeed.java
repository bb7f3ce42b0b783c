package io.aplomb.cluster.node;

import io.aplomb.cluster.controller.ClusterState;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The subscribers to a node's state. See {@link ClusterNode#subscribeState}. Thread-safe. */
final class StateFeed {
    private static final Logger LOG = LoggerFactory.getLogger(StateFeed.class);

    private final List<Consumer<ClusterState>> listeners = new CopyOnWriteArrayList<>();
    private @Nullable ClusterState latest; // guarded by this

    synchronized ClusterNode.Subscription subscribe(Consumer<ClusterState> listener) {
        listeners.add(listener);
        if (latest != null) {
            deliver(listener, latest);
        }
        return () -> listeners.remove(listener);
    }

    synchronized void publish(ClusterState state) {
        latest = state;
        listeners.forEach(listener -> deliver(listener, state));
    }

    /** An exception must not reach the store, because it would stop it on all nodes at once. */
    private static void deliver(Consumer<ClusterState> listener, ClusterState state) {
        try {
            listener.accept(state);
        } catch (RuntimeException defect) {
            LOG.error("a listener of the cluster state failed", defect);
        }
    }
}
