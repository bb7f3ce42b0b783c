package io.aplomb.cluster.node;

import io.aplomb.cluster.agent.FenceRegistry;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.FencingRecord;
import java.util.concurrent.CompletableFuture;

/** This node's access to fence devices. Thread-safe. Only the registry methods block. */
public interface NodeFencing extends FenceRegistry, AutoCloseable {
    /** Supplies the configuration, including the fencing topology and host lists. */
    void configuration(ClusterState state);

    /**
     * Fences a node.
     *
     * @param action off, reboot or on
     * @param timeoutMs the timeout for each device action that has none of its own
     * @param delayMs the delay before fencing starts
     */
    CompletableFuture<FencingRecord> fence(
            String target, String action, long timeoutMs, long delayMs);

    /**
     * Records an operator's confirmation that a node is down, which completes the pending requests
     * to fence it.
     */
    void confirm(String target);

    @Override
    void close();
}
