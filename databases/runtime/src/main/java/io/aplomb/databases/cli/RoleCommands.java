package io.aplomb.databases.cli;

import io.aplomb.base.RefusedException;
import io.aplomb.cluster.cli.Arguments;
import io.aplomb.cluster.cli.CommandFailure;
import io.aplomb.databases.failover.Candidates;
import io.aplomb.databases.failover.Change;
import io.aplomb.databases.failover.Explanation;
import io.aplomb.databases.model.HistoryEntry;
import io.aplomb.databases.model.Member;
import io.aplomb.databases.model.Phase;
import io.aplomb.databases.model.ReplicaSet;
import io.aplomb.databases.node.SetStore;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** The subcommands that move the primary: switchover and failover. */
final class RoleCommands {
    /** The time that transactions get by default. Balancers hold new connections for 30 s. */
    static final Duration DRAIN = Duration.ofSeconds(5);

    private static final Duration PROMOTION_LIMIT = Duration.ofMinutes(5);

    private RoleCommands() {}

    static int switchover(DatabaseCall call)
            throws CommandFailure, RefusedException, IOException, InterruptedException {
        Arguments arguments = call.arguments();
        String seconds = arguments.value("--drain").orElse(Long.toString(DRAIN.toSeconds()));
        if (!seconds.matches("\\d{1,3}")) {
            throw CommandFailure.because("--drain takes a number of seconds, up to 999");
        }
        SetStore store = call.store(arguments.operands().getFirst());
        if (node(arguments).isEmpty()) {
            throw missingTarget(store.set());
        }
        long drainMs = TimeUnit.SECONDS.toMillis(Long.parseLong(seconds));
        switchOver(
                call,
                store,
                new Change.Switchover(node(arguments), drainMs, arguments.has("--cut")));
        return call.finish(store);
    }

    /** Without a target, a repeated command would move the primary back. */
    private static CommandFailure missingTarget(ReplicaSet set) {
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
    static void switchOver(DatabaseCall call, SetStore store, Change.Switchover request)
            throws CommandFailure, RefusedException, IOException, InterruptedException {
        ReplicaSet before = store.set();
        boolean arrived = before.primary().equals(request.target());
        if (before.phase() instanceof Phase.Serving && !store.isPaused() && !arrived) {
            call.peers().prepareHandOver(before.primary(), before.name());
        }
        boolean _ = store.commit(request);
        if (!request.target().isEmpty()) {
            call.progress(
                    arrived
                            ? request.target() + " is the primary already"
                            : "switching over to " + request.target());
        }
        Duration limit = PROMOTION_LIMIT.plusMillis(request.drainMs());
        call.await(store, limit, RoleCommands::completesCommits);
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

    /** After a switchover, the route appears before a voter has attached. */
    private static boolean completesCommits(ReplicaSet set) {
        Set<String> voters = set.voters().nodes();
        return set.phase() instanceof Phase.Serving
                && (voters.isEmpty()
                        || voters.stream()
                                .anyMatch(
                                        node -> set.member(node).status().epoch() == set.epoch()));
    }

    static int failover(DatabaseCall call)
            throws CommandFailure, RefusedException, IOException, InterruptedException {
        Arguments arguments = call.arguments();
        SetStore store = call.store(arguments.operands().getFirst());
        ReplicaSet set = store.set();
        String target = node(arguments);
        boolean force = false;
        if (set.phase() instanceof Phase.Electing phase) {
            if (!Candidates.of(set, phase, System.currentTimeMillis()).isSafe(target)) {
                target = confirmedTarget(call, arguments, set, phase);
                force = true;
            }
        }
        boolean _ = store.commit(new Change.Failover(set.epoch(), target, force));
        call.await(store, PROMOTION_LIMIT, now -> now.phase() instanceof Phase.Serving);
        return call.finish(store);
    }

    /** Shows what would be lost, and returns the node once the administrator has named it. */
    private static String confirmedTarget(
            DatabaseCall call, Arguments arguments, ReplicaSet set, Phase.Electing phase)
            throws CommandFailure, IOException {
        long nowMs = System.currentTimeMillis();
        Optional<String> target =
                Optional.of(node(arguments))
                        .filter(name -> !name.isEmpty())
                        .or(Candidates.of(set, phase, nowMs)::mostAdvancedReplica)
                        .filter(phase.frozen()::containsKey);
        if (!arguments.has("--force") || target.isEmpty()) {
            Explanation.of(set, false, nowMs).forEach(call::progress);
            throw CommandFailure.because(
                    target.isEmpty()
                            ? "no such replica has reported its position"
                            : "promoting %s could lose acknowledged writes"
                                    .formatted(target.get()));
        }
        String node = target.get();
        Explanation.loss(set, phase, node).forEach(call::progress);
        Optional<String> answer = arguments.value("--confirm");
        if (answer.isEmpty()) {
            answer = call.tool().caller().ask("Type %s to promote it: ".formatted(node), false);
        }
        if (!answer.map(String::strip).equals(target)) {
            throw CommandFailure.because(
                    "nothing was changed",
                    "  to accept the loss: aplomb db failover %s %s --force --confirm %s"
                            .formatted(set.name(), node, node));
        }
        return node;
    }

    private static String node(Arguments arguments) {
        return arguments.operands().size() > 1 ? arguments.operands().get(1) : "";
    }
}
