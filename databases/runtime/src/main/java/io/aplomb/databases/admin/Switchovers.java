package io.aplomb.databases.admin;

import io.aplomb.cluster.cli.CommandFailure;
import io.aplomb.databases.failover.Change;
import io.aplomb.databases.model.HistoryEntry;
import io.aplomb.databases.model.Member;
import io.aplomb.databases.model.Phase;
import io.aplomb.databases.model.ReplicaSet;
import io.aplomb.databases.node.SetStore;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** The planned move of a primary. */
final class Switchovers {
    private Switchovers() {}

    /**
     * Returns the error for a switchover without a target. Without a target, a repeated command
     * would move the primary back.
     */
    static CommandFailure missingTarget(ReplicaSet set) {
        List<String> streaming =
                set.replicas().stream()
                        .filter(each -> each.tags().promotable())
                        .filter(each -> each.state() == Member.State.STREAMING)
                        .map(Member::node)
                        .toList();
        return CommandFailure.because(
                "name the node that is to be the primary",
                streaming.isEmpty()
                        ? "  no promotable replica is streaming; see: aplomb db status "
                                + set.name()
                        : "  aplomb db switchover %s %s"
                                .formatted(set.name(), String.join("|", streaming)));
    }

    /**
     * Moves the primary, or joins the move that is under way, and waits until the new one serves.
     */
    static void switchOver(LocalDatabaseAdmin admin, SetStore store, Change.Switchover request)
            throws CommandFailure, IOException, InterruptedException {
        ReplicaSet before = store.set();
        boolean arrived = before.primary().equals(request.target());
        if (before.phase() instanceof Phase.Serving && !store.isPaused() && !arrived) {
            admin.peers().prepareHandOver(before.primary(), before.name());
        }
        LocalDatabaseAdmin.commit(store, request);
        if (!request.target().isEmpty()) {
            admin.progress(
                    arrived
                            ? request.target() + " is the primary already"
                            : "switching over to " + request.target());
        }
        Duration limit = LocalDatabaseAdmin.PROMOTION_LIMIT.plusMillis(request.drainMs());
        admin.await(store, limit, Switchovers::completesCommits);
        ReplicaSet after = store.set();
        if (!arrived && after.primary().equals(before.primary())) {
            String reason =
                    after.history().reversed().stream()
                            .filter(each -> each.number() > before.history().getLast().number())
                            .filter(each -> each.kind() == HistoryEntry.Kind.SWITCHOVER_CANCELLED)
                            .map(HistoryEntry::text)
                            .findFirst()
                            .orElse("no replica had the whole log");
            throw CommandFailure.because(
                    "%s is still the primary: %s".formatted(after.primary(), reason),
                    "  --drain SECONDS waits longer for transactions, and --cut rolls them back");
        }
        if (!request.target().isEmpty() && !after.primary().equals(request.target())) {
            throw CommandFailure.because(
                    "%s is the primary now, because %s could not take over"
                            .formatted(after.primary(), request.target()));
        }
    }

    /**
     * Returns whether the primary can complete commits. After a switchover, the route appears
     * before a voter has attached.
     */
    private static boolean completesCommits(ReplicaSet set) {
        Set<String> voters = set.voters().nodes();
        return set.phase() instanceof Phase.Serving
                && (voters.isEmpty()
                        || voters.stream()
                                .anyMatch(
                                        node -> set.member(node).status().epoch() == set.epoch()));
    }
}
