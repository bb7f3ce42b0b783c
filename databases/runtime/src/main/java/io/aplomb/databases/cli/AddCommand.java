package io.aplomb.databases.cli;

import io.aplomb.base.RefusedException;
import io.aplomb.cluster.cli.Arguments;
import io.aplomb.cluster.cli.CommandFailure;
import io.aplomb.cluster.model.Element;
import io.aplomb.databases.failover.Change;
import io.aplomb.databases.model.Member;
import io.aplomb.databases.model.ReplicaSet;
import io.aplomb.databases.node.SetStore;
import io.aplomb.databases.server.Inspection;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The subcommand that adds a replica to a set. If it is repeated, it continues its work. */
final class AddCommand {
    private AddCommand() {}

    static int run(DatabaseCall call)
            throws CommandFailure, RefusedException, IOException, InterruptedException {
        Arguments arguments = call.arguments();
        SetStore store = call.store(arguments.operands().getFirst());
        String node = arguments.operands().get(1);
        call.resources().requireOnline(List.of(node));
        if (store.set().find(node).isEmpty()) {
            inspect(call, arguments, store.set(), node);
            boolean _ = store.commit(new Change.AddMember(node));
        }
        extendResource(call, store.set(), node);
        call.progress("attaching " + node);
        call.await(
                store,
                MemberCommands.CLONE_LIMIT,
                set -> MemberCommands.isSettled(set, set.member(node)));
        return call.finish(store);
    }

    private static void inspect(DatabaseCall call, Arguments arguments, ReplicaSet set, String node)
            throws CommandFailure, IOException {
        Inspection found = call.peers().inspect(node, set.withNewMember(node));
        List<String> errors =
                new ArrayList<>(SetupCommand.sharedServers(call, set.settings(), List.of(node)));
        found.errors().forEach(text -> errors.add(node + ": " + text));
        if (errors.isEmpty() && !set.isPassive()) {
            String version = call.peers().inspect(set.primary(), set).version();
            if (!version.equals(found.version())) {
                errors.add(
                        "%s has version %s, and the primary has %s"
                                .formatted(node, found.version(), version));
            }
        }
        if (!errors.isEmpty()) {
            throw CommandFailure.because(errors.toArray(String[]::new));
        }
        if (found.userData()) {
            MemberCommands.confirmOverwrite(call, arguments, node, found);
        }
    }

    /** The new constraint comes before the old one goes, so that no other node is ever allowed. */
    private static void extendResource(DatabaseCall call, ReplicaSet set, String node)
            throws CommandFailure, InterruptedException {
        String clone = set.name() + "-clone";
        List<Element> limits =
                call
                        .tool()
                        .cluster()
                        .committedState()
                        .configuration()
                        .childOrEmpty("constraints")
                        .children("rsc_location")
                        .stream()
                        .filter(
                                each ->
                                        clone.equals(each.attribute("rsc"))
                                                && "never"
                                                        .equals(
                                                                each.attribute(
                                                                        "resource-discovery")))
                        .filter(each -> allows(each, set.primary()))
                        .toList();
        if (limits.stream().noneMatch(each -> allows(each, node))) {
            call.resources()
                    .restrict(set.name(), set.members().stream().map(Member::node).toList());
        }
        for (Element each : limits) {
            if (!allows(each, node)) {
                call.resources().run("constraint", "delete", each.id());
            }
        }
        call.resources().run("resource", "meta", clone, "clone-max=" + set.members().size());
    }

    private static boolean allows(Element constraint, String node) {
        return constraint.childOrEmpty("rule").children("expression").stream()
                .anyMatch(
                        each ->
                                "ne".equals(each.attribute("operation"))
                                        && node.equals(each.attribute("value")));
    }
}
