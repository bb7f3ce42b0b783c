package io.aplomb.databases.node;

import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.databases.model.Member;
import io.aplomb.databases.model.ReplicaSet;
import io.aplomb.databases.model.Verification;
import io.aplomb.host.time.Loop;
import io.aplomb.host.time.SystemClock;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The loop that runs the verifications that are due, for the sets whose primary this node has. At a
 * standby site, the first attached member runs them. Thread-safe.
 */
final class VerificationSchedule {
    private static final Logger LOG = LoggerFactory.getLogger(VerificationSchedule.class);
    private static final long INTERVAL_MS = 20_000;

    /** The time for which a verification waits, so that it adds no load to a recovery. */
    private static final long DELAY_MS = 120_000;

    private final ClusterNode node;
    private final MemberClient peers;
    private final Loop loop;

    /** The time since which each set has been due. Confined to the loop. */
    private final Map<String, Long> dueSinceMs = new HashMap<>();

    VerificationSchedule(ClusterNode node, MemberClient peers) {
        this.node = node;
        this.peers = peers;
        this.loop = new Loop("db-verify", this::round, () -> INTERVAL_MS).expectingOutages();
    }

    void start() {
        loop.start();
    }

    void stop() {
        loop.stop();
    }

    private void round() throws IOException, InterruptedException {
        for (String name : SetStore.names(node.state())) {
            SetStore store = new SetStore(node, name);
            List<String> due = store.exists() ? due(store) : List.of();
            long nowMs = SystemClock.nowMs();
            if (due.isEmpty()) {
                dueSinceMs.remove(name);
            } else if (nowMs - dueSinceMs.computeIfAbsent(name, _ -> nowMs) >= DELAY_MS) {
                dueSinceMs.remove(name);
                LOG.info("{}: verifying {}", name, due);
                Verification result =
                        new Verifier(store, peers, line -> LOG.debug("{}: {}", name, line))
                                .run(due);
                LOG.info("{}: the verification has ended: {}", name, result.summary());
            }
        }
    }

    private List<String> due(SetStore store) {
        ReplicaSet set = store.set();
        Optional<Member> runner =
                set.find(set.primary())
                        .or(() -> set.members().stream().filter(Member::isAttached).findFirst());
        boolean runs =
                runner.filter(each -> each.node().equals(node.self())).isPresent()
                        && Verifier.hasPrimary(set)
                        && !store.isPaused()
                        && node.leaseLeftMs() > 0;
        return runs
                ? store.verifications().state().due(set, System.currentTimeMillis())
                : List.of();
    }
}
