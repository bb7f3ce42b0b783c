package io.aplomb.cluster.node;

import io.aplomb.cluster.controller.Input;
import io.aplomb.cluster.store.StoreStatus;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Detects nodes that send heartbeats but do not replicate the log, for example because of a full
 * disk. Such a node would keep its resources without receiving requests or reporting failures, so
 * the leader treats it as lost. If all stores fail at once, there is no leader and all resources
 * keep running.
 *
 * <p>Not thread-safe.
 */
final class ReplicationMonitor {
    /** Replication timeout, longer than any delay that a merely busy machine causes. */
    static final long TIMEOUT_MS = 15_000;

    private final Set<String> lagging = new HashSet<>();

    /**
     * The time since which each node's links have been up. A node starts its store after its links.
     */
    private final Map<String, Long> linkedSinceNs = new HashMap<>();

    /**
     * Returns the inputs for the leader's controller.
     *
     * @param isLinked whether the links to a node are up
     * @param nowNs the current monotonic time
     */
    List<Input> poll(StoreStatus status, Predicate<String> isLinked, long nowNs) {
        List<Input> inputs = new ArrayList<>();
        for (StoreStatus.Peer peer : status.peers()) {
            String name = peer.id().name();
            if (!isLinked.test(name)) {
                // The links have already reported this.
                lagging.remove(name);
                linkedSinceNs.remove(name);
                continue;
            }
            long linkedNs = nowNs - linkedSinceNs.computeIfAbsent(name, _ -> nowNs);
            long lagMs = Math.min(peer.silentMs(), TimeUnit.NANOSECONDS.toMillis(linkedNs));
            if (lagMs > TIMEOUT_MS) {
                lagging.add(name);
                inputs.add(new Input.PeerDown(name, Input.Loss.SILENCE));
            } else if (lagging.remove(name)) {
                inputs.add(new Input.PeerUp(name));
            }
        }
        return inputs;
    }
}
