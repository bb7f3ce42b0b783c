package io.aplomb.databases.node;

import io.aplomb.databases.model.Member;
import io.aplomb.databases.model.Phase;
import io.aplomb.databases.model.ReplicaSet;
import io.aplomb.databases.model.Verification;
import io.aplomb.databases.model.VerificationState;
import io.aplomb.databases.verify.Comparison;
import io.aplomb.databases.verify.RemoteContents;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * One verification of a set, from any node. It takes one server after the other, and commits each
 * result. Not thread-safe.
 */
public final class Verifier {
    private final SetStore store;
    private final MemberClient peers;
    private final Consumer<String> progress;
    private final ReplicaSet set;

    /** Prepares a verification of the set as it is now, with a receiver for its progress. */
    public Verifier(SetStore store, MemberClient peers, Consumer<String> progress) {
        this.store = store;
        this.peers = peers;
        this.progress = progress;
        this.set = store.set();
    }

    /** Returns whether a set has a primary, at this site or the other, to compare with. */
    public static boolean hasPrimary(ReplicaSet set) {
        return set.phase() instanceof Phase.Serving || set.phase() instanceof Phase.Standby;
    }

    /**
     * Verifies the servers on some nodes. The result includes the earlier faults in tables that
     * could not be compared again.
     *
     * @throws IOException if a result cannot be committed
     */
    public Verification run(List<String> nodes) throws IOException, InterruptedException {
        List<Verification.Server> results = new ArrayList<>();
        for (String node : nodes) {
            VerificationState before = store.verifications().state();
            Verification.Server result = before.withEarlierFaults(verify(node));
            store.verifications().update(state -> state.with(result, before));
            results.add(result);
        }
        return new Verification(results);
    }

    private Verification.Server verify(String node) throws InterruptedException {
        Optional<String> obstacle = obstacle(store.set(), node);
        if (obstacle.isPresent()) {
            return Verification.Server.notCompared(
                    node, set.primary(), System.currentTimeMillis(), obstacle.get());
        }
        RemoteContents.Channel toPrimary =
                set.phase() instanceof Phase.Standby
                        ? request -> peers.readAtOtherSite(node, request)
                        : request -> peers.read(set.primary(), request);
        try (RemoteContents primary = new RemoteContents(set.primary(), set.name(), toPrimary);
                RemoteContents own =
                        new RemoteContents(
                                node, set.name(), request -> peers.read(node, request))) {
            return new Comparison(
                            new Comparison.Copy(set.primary(), primary),
                            new Comparison.Copy(node, own),
                            Comparison.Limits.DEFAULT,
                            observer(node))
                    .run();
        }
    }

    private Comparison.Observer observer(String node) {
        return new Comparison.Observer() {
            @Override
            public Optional<String> obstacle(boolean latest)
                    throws IOException, InterruptedException {
                return Verifier.this.obstacle(latest ? store.latest() : store.set(), node);
            }

            @Override
            public void progress(String line) {
                progress.accept(line);
            }
        };
    }

    private Optional<String> obstacle(ReplicaSet now, String node) {
        if (now.epoch() != set.epoch() || !now.phase().equals(set.phase())) {
            return Optional.of("the primary has changed, or is changing");
        }
        if (node.equals(now.primary())) {
            return Optional.empty();
        }
        Optional<Member> member = now.find(node);
        if (member.isEmpty() || member.get().request() == Member.Request.CLONE) {
            return Optional.of("its data is being replaced");
        }
        if (member.get().isDown()) {
            return Optional.of("it is down");
        }
        return member.get().isAttached() && member.get().status().epoch() == now.epoch()
                ? Optional.empty()
                : Optional.of("it is not receiving the log");
    }
}
