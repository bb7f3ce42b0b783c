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

/** Detects nodes that send heartbeats but do not replicate the log, for example because of a full disk. Such a node would keep its resources without receiving requests or reporting failures, so the leader treats it as lost. If all stores fail at once, there is no leader and all resources keep running. <p>Not thread-safe. */
final class StoreWatch {
    /** Replication timeout, longer than any delay that a merely busy machine causes. */
    static final long PATIENCE_MS = 15_000;

    private final Set<String> deaf = new HashSet<>();

    /** The time since which each node's links have been up. A node starts its store after its links. */
    private final Map<String, Long> thereSinceNs = new HashMap<>();

    /** Returns the inputs for the leader's controller. @param isThere whether the links to a node are up @param nowNs the current monotonic time */
    List<Input> look(StoreStatus status, Predicate<String> isThere, long nowNs) {
        List<Input> news = new ArrayList<>();
        for (StoreStatus.Peer peer : status.peers()) {
            String name = peer.id().name();
            if (!isThere.test(name)) {
                // The links have already reported this.
                deaf.remove(name);
                thereSinceNs.remove(name);
                continue;
            }
            long thereNs = nowNs - thereSinceNs.computeIfAbsent(name, _ -> nowNs);
            long deafMs = Math.min(peer.silentMs(), TimeUnit.NANOSECONDS.toMillis(thereNs));
            if (deafMs > PATIENCE_MS) {
                deaf.add(name);
                news.add(new Input.PeerDown(name, Input.Loss.SILENCE));
            } else if (deaf.remove(name)) {
                news.add(new Input.PeerUp(name));
            }
        }
        return news;
    }
}
