package io.aplomb.daemon.config;

import io.aplomb.cluster.document.DocumentCommand;
import io.aplomb.cluster.document.Rollout;
import io.aplomb.cluster.document.VersionedDocument;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/**
 * The leader's part of the rollouts: it fails the steps of machines that are offline or take too
 * long. A new leader starts its own timers. Not thread-safe.
 */
final class RolloutSupervisor {
    private final Ticker ticker;

    /** When each running rollout was first seen in its present state. */
    private Map<Rollout, Long> sinceMs = Map.of();

    RolloutSupervisor(Ticker ticker) {
        this.ticker = ticker;
    }

    /** Reports the overdue steps if this machine is the leader. Call this periodically. */
    void supervise(DocumentStore store, boolean leader) throws IOException {
        long nowMs = ticker.nowMs();
        Map<Rollout, Long> running = new HashMap<>();
        Map<String, VersionedDocument> documents = leader ? store.known().byName() : Map.of();
        for (VersionedDocument document : documents.values()) {
            document.running()
                    .ifPresent(each -> running.put(each, sinceMs.getOrDefault(each, nowMs)));
        }
        sinceMs = running;
        for (Map.Entry<String, VersionedDocument> each : documents.entrySet()) {
            Rollout rollout = each.getValue().running().orElse(null);
            if (rollout != null) {
                long unchangedMs = nowMs - running.getOrDefault(rollout, nowMs);
                for (DocumentCommand.Report report :
                        rollout.overdue(store::isOnline, unchangedMs)) {
                    store.submit(each.getKey(), report);
                }
            }
        }
    }
}
