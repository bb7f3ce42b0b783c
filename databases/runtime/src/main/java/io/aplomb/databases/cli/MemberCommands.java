package io.aplomb.databases.cli;

import io.aplomb.base.RefusedException;
import io.aplomb.cluster.cli.Arguments;
import io.aplomb.cluster.cli.CommandFailure;
import io.aplomb.databases.failover.Change;
import io.aplomb.databases.model.Member;
import io.aplomb.databases.model.ReplicaSet;
import io.aplomb.databases.node.SetStore;
import io.aplomb.databases.server.Inspection;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The subcommands that act on replicas: rejoin, clone and restart. */
final class MemberCommands {
    static final String OVERWRITE = "--overwrite";

    /** A clone of a large database takes hours. */
    static final Duration CLONE_LIMIT = Duration.ofHours(24);

    private static final Duration SETTLE_LIMIT = Duration.ofMinutes(10);

    private MemberCommands() {}

    static int rejoin(DatabaseCall call)
            throws CommandFailure, RefusedException, IOException, InterruptedException {
        List<String> operands = call.arguments().operands();
        SetStore store = call.store(operands.getFirst());
        request(call, store, operands.get(1), Member.Request.REJOIN);
        return call.finish(store);
    }

    static int cloneData(DatabaseCall call)
            throws CommandFailure, RefusedException, IOException, InterruptedException {
        Arguments arguments = call.arguments();
        SetStore store = call.store(arguments.operands().getFirst());
        String node = arguments.operands().get(1);
        ReplicaSet set = store.set();
        if (!set.primary().equals(node) && set.find(node).isPresent()) {
            Inspection found = call.peers().inspect(node, set);
            if (found.userData() || !found.identity().isEmpty()) {
                confirmOverwrite(call, arguments, node, found);
            }
        }
        request(call, store, node, Member.Request.CLONE);
        return call.finish(store);
    }

    /** Fails unless the administrator has named the node's data directory. */
    static void confirmOverwrite(
            DatabaseCall call, Arguments arguments, String node, Inspection found)
            throws CommandFailure, IOException {
        String name = node + ':' + found.dataDirectory();
        if (List.of(arguments.value(OVERWRITE).orElse("").split(",", -1)).contains(name)) {
            return;
        }
        String prompt =
                "%s holds data. Type %s to replace it by the primary's: ".formatted(node, name);
        if (!call.tool().caller().ask(prompt, false).map(String::strip).equals(Optional.of(name))) {
            throw CommandFailure.because(
                    "%s holds data, so nothing was changed".formatted(name),
                    "  to replace it by a copy of the primary's, add: %s %s"
                            .formatted(OVERWRITE, name));
        }
    }

    static int restart(DatabaseCall call)
            throws CommandFailure, RefusedException, IOException, InterruptedException {
        List<String> operands = call.arguments().operands();
        SetStore store = call.store(operands.getFirst());
        ReplicaSet set = store.set();
        List<String> nodes = new ArrayList<>(operands.subList(1, operands.size()));
        if (nodes.isEmpty()) {
            set.replicas().stream()
                    .filter(each -> each.state() != Member.State.OFFLINE)
                    .forEach(each -> nodes.add(each.node()));
            set.find(set.primary()).map(Member::node).ifPresent(nodes::add);
        }
        for (String node : nodes) {
            if (node.equals(store.set().primary())) {
                call.progress("switching over from " + node);
                RoleCommands.switchOver(
                        call,
                        store,
                        new Change.Switchover("", RoleCommands.DRAIN.toMillis(), false));
            }
            call.progress("restarting " + node);
            request(call, store, node, Member.Request.RESTART);
        }
        return call.finish(store);
    }

    private static void request(
            DatabaseCall call, SetStore store, String node, Member.Request request)
            throws CommandFailure, RefusedException, IOException, InterruptedException {
        boolean _ = store.commit(new Change.Request(node, request));
        call.await(store, CLONE_LIMIT, set -> isDone(set.member(node)));
        call.await(store, SETTLE_LIMIT, set -> isSettled(set, set.member(node)));
    }

    /** Returns whether a member has done what was requested, and fails if it has a problem. */
    static boolean isDone(Member member) throws CommandFailure {
        if (member.state() == Member.State.OFFLINE && member.status().session() != 0) {
            throw CommandFailure.because(member.node() + " has gone offline");
        }
        if (member.state() == Member.State.JOINING && !member.status().problem().isEmpty()) {
            throw CommandFailure.because(
                    member.node() + ": " + member.status().problem(), "  the node keeps trying");
        }
        return member.request() == Member.Request.NONE;
    }

    /** Returns whether a replica is up to date, and protects the primary if it is meant to. */
    static boolean isSettled(ReplicaSet set, Member member) throws CommandFailure {
        boolean votes =
                (set.isGalera() || set.voters().synchronous()) && set.isVoter(member.node());
        return isDone(member)
                && (member.node().equals(set.primary())
                        || (member.state() == Member.State.STREAMING
                                && (votes || set.isPassive() || !member.tags().mayVote())));
    }
}
