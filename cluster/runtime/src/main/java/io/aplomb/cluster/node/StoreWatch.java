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
 * Nodes that beat and do not follow what is agreed on, as with a full disk: they would keep what
 * they run and hear of no order, and nobody would hear of their failures. To the leader they are
 * lost. Where all stores fail at once nobody leads, and everything runs on. Pure.
 */
final class StoreWatch {
    /** Longer than a machine that is merely busy keeps the leader waiting. */
    static final long PATIENCE_MS = 15_000;

    private final Set<String> deaf = new HashSet<>();

    /** Since when the links to each work: its store starts after them. */
    private final Map<String, Long> thereSinceNs = new HashMap<>();

    /**
     * What the leader's controller has to be told.
     *
     * @param isThere whether the links to a node work
     * @param nowNs by a clock that measures durations
     */
    List<Input> look(StoreStatus status, Predicate<String> isThere, long nowNs) {
        List<Input> news = new ArrayList<>();
        for (StoreStatus.Peer peer : status.peers()) {
            String name = peer.id().name();
            if (!isThere.test(name)) {
                // the links have told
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
