package io.aplomb.databases.admin;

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

/** The addition of a replica to a set. If it is repeated, it continues its work. */
final class ReplicaAddition {
    private ReplicaAddition() {}

    static void run(LocalDatabaseAdmin admin, SetStore store, String node, List<String> overwrite)
            throws CommandFailure, IOException, InterruptedException {
        admin.resources().requireOnline(List.of(node));
        if (store.set().find(node).isEmpty()) {
            inspect(admin, overwrite, store.set(), node);
            LocalDatabaseAdmin.commit(store, new Change.AddMember(node));
        }
        extendResource(admin, store.set(), node);
        admin.progress("attaching " + node);
        admin.await(store, Members.CLONE_LIMIT, set -> Members.isSettled(set, set.member(node)));
    }

    private static void inspect(
            LocalDatabaseAdmin admin, List<String> overwrite, ReplicaSet set, String node)
            throws CommandFailure, IOException {
        Inspection found = admin.peers().inspect(node, set.withNewMember(node));
        List<String> errors =
                new ArrayList<>(SetCreation.sharedServers(admin, set.settings(), List.of(node)));
        found.errors().forEach(text -> errors.add(node + ": " + text));
        if (errors.isEmpty() && !set.isPassive()) {
            String version = admin.peers().inspect(set.primary(), set).version();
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
            Members.confirmOverwrite(admin.tool(), overwrite, node, found);
        }
    }

    /**
     * Allows the set's resource to run on one more node. The new constraint comes before the old
     * one goes, so that no other node is ever allowed.
     */
    private static void extendResource(LocalDatabaseAdmin admin, ReplicaSet set, String node)
            throws CommandFailure, InterruptedException {
        String clone = set.name() + "-clone";
        List<Element> limits =
                admin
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
            admin.resources()
                    .restrict(set.name(), set.members().stream().map(Member::node).toList());
        }
        for (Element each : limits) {
            if (!allows(each, node)) {
                admin.resources().run("constraint", "delete", each.id());
            }
        }
        admin.resources().run("resource", "meta", clone, "clone-max=" + set.members().size());
    }

    private static boolean allows(Element constraint, String node) {
        return constraint.childOrEmpty("rule").children("expression").stream()
                .anyMatch(
                        each ->
                                "ne".equals(each.attribute("operation"))
                                        && node.equals(each.attribute("value")));
    }
}
