package io.aplomb.databases.cli;

import io.aplomb.base.Suggestions;
import io.aplomb.cluster.cli.Arguments;
import io.aplomb.cluster.cli.CommandFailure;
import io.aplomb.cluster.cli.LiveCluster;
import io.aplomb.cluster.cli.ResourceSetup;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.node.ResourceStates;
import io.aplomb.cluster.node.SecretStore;
import io.aplomb.databases.model.Engine;
import io.aplomb.databases.model.Member;
import io.aplomb.databases.model.Option;
import io.aplomb.databases.model.Phase;
import io.aplomb.databases.model.ReplicaSet;
import io.aplomb.databases.model.Settings;
import io.aplomb.databases.node.DatabaseAgent;
import io.aplomb.databases.node.SetStore;
import io.aplomb.databases.server.Inspection;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The subcommands that create a replica set: setup and adopt. They examine every node first, and
 * change nothing unless all are suitable. Not thread-safe.
 */
final class SetupCommand {
    private static final int PASSWORD_BYTES = 15; // MariaDB accepts up to 32 characters
    private static final Duration ARBITRATOR_LIMIT = Duration.ofMinutes(1);

    /** The option that keeps the resource of a stopped set, and with it its constraints. */
    private static final String REPLACE = "--replace";

    private final DatabaseCall call;

    private final Arguments arguments;
    private final ClusterState cluster;
    private final Settings settings;
    private final List<String> nodes;

    SetupCommand(DatabaseCall call) throws CommandFailure, InterruptedException {
        this.call = call;

        this.arguments = call.arguments();
        this.cluster = call.tool().cluster().committedState();
        Settings given = settings();
        this.nodes = nodes();
        this.settings =
                given.engine() == Engine.GALERA
                        ? GaleraSetup.withArbitrator(given, nodes, cluster)
                        : given;
    }

    private Settings settings() throws CommandFailure {
        String name = arguments.operands().getFirst();
        ResourceSetup.requireValidName(name);
        String label = call.required("--engine");
        List<String> labels = Arrays.stream(Engine.values()).map(Engine::label).toList();
        Engine engine =
                Engine.of(label)
                        .orElseThrow(
                                () ->
                                        CommandFailure.because(
                                                "there is no engine '%s'".formatted(label),
                                                "  " + Suggestions.advice(label, labels)));
        Settings result = new Settings(name, engine, Map.of());
        for (Option option : Option.values()) {
            Optional<String> value = arguments.value("--" + option.label());
            if (value.isPresent() && !option.appliesTo(engine)) {
                throw CommandFailure.because(
                        "--%s does not apply to the engine %s".formatted(option.label(), label));
            }
            if (value.isPresent()) {
                result = result.with(option, SettingCommands.valid(option, value.get()));
            }
        }
        String secret = result.text(Option.PASSWORD_SECRET);
        if (!result.text(Option.DATABASE).isEmpty() && !cluster.secrets().containsKey(secret)) {
            throw CommandFailure.because(
                    "--database needs --password-secret with the name of an existing secret",
                    "  create one: aplomb secret set " + (secret.isEmpty() ? "NAME" : secret));
        }
        return result;
    }

    private List<String> nodes() throws CommandFailure, InterruptedException {
        List<String> names = List.of(call.required("--nodes").split(",", -1));
        call.resources().requireOnline(names);
        if (names.size() < 2 || Set.copyOf(names).size() != names.size()) {
            throw CommandFailure.because("--nodes takes two or more different nodes");
        }
        return names;
    }

    private String primary() throws CommandFailure {
        String primary = arguments.value("--primary").orElse(nodes.getFirst());
        if (!nodes.contains(primary)) {
            throw CommandFailure.because("--primary must be one of --nodes");
        }
        return primary;
    }

    int setup() throws CommandFailure, IOException, InterruptedException {
        String primary = primary();
        Map<String, Inspection> found = inspect(Member.Request.CLONE, primary);
        for (Map.Entry<String, Inspection> each : found.entrySet()) {
            if (each.getValue().role() == Inspection.Role.REPLICA
                    && each.getKey().equals(primary)) {
                throw CommandFailure.because(
                        primary + " is a replica",
                        "  to keep the existing replication: aplomb db adopt");
            }
            if (!each.getKey().equals(primary) && each.getValue().userData()) {
                MemberCommands.confirmOverwrite(call, arguments, each.getKey(), each.getValue());
            }
        }
        return create(planned(Member.Request.CLONE, primary));
    }

    int adopt() throws CommandFailure, IOException, InterruptedException {
        Map<String, Inspection> found = inspect(Member.Request.ADOPT, nodes.getFirst());
        if (settings.engine() == Engine.GALERA) {
            GaleraSetup.requireOneCluster(found);
            return create(planned(Member.Request.ADOPT, primary()));
        }
        List<String> primaries = new ArrayList<>();
        for (Map.Entry<String, Inspection> each : found.entrySet()) {
            switch (each.getValue().role()) {
                case STOPPED ->
                        throw CommandFailure.because(
                                "no server is running on %s:%s"
                                        .formatted(each.getKey(), each.getValue().dataDirectory()),
                                "  start it, or make it a new replica: aplomb db setup");
                case PRIMARY -> primaries.add(each.getKey());
                case REPLICA -> {}
            }
        }
        if (primaries.size() != 1 || distinct(found, Inspection::identity) != 1) {
            throw CommandFailure.because(
                    "these servers are not one primary and its replicas (primaries: %s)"
                            .formatted(primaries),
                    "  to make the others copies of one: aplomb db setup --primary NODE");
        }
        return create(planned(Member.Request.ADOPT, primaries.getFirst()));
    }

    private ReplicaSet planned(Member.Request request, String primary) throws CommandFailure {
        List<Member> members = new ArrayList<>();
        for (String node : nodes) {
            members.add(
                    new Member(
                            node,
                            replaced()
                                    .flatMap(set -> set.find(node))
                                    .map(Member::tags)
                                    .orElse(Member.Tags.DEFAULT),
                            Member.Status.UNKNOWN,
                            node.equals(primary) ? Member.Request.NONE : request));
        }
        return ReplicaSet.create(settings, primary, members);
    }

    private Map<String, Inspection> inspect(Member.Request request, String primary)
            throws CommandFailure {
        List<String> errors = new ArrayList<>(conflicts());
        Map<String, Inspection> found = new LinkedHashMap<>();
        for (String node : nodes) {
            try {
                Inspection inspection = call.peers().inspect(node, planned(request, primary));
                found.put(node, inspection);
                if (replacesResource() && inspection.role() != Inspection.Role.STOPPED) {
                    errors.add("%s: %s needs the server to be stopped".formatted(node, REPLACE));
                }
                inspection.errors().forEach(text -> errors.add(node + ": " + text));
                inspection
                        .warnings()
                        .forEach(text -> call.progress("Warning: " + node + ": " + text));
            } catch (IOException failed) {
                errors.add(node + ": " + failed.getMessage());
            }
        }
        if (settings.engine() == Engine.GALERA) {
            errors.addAll(GaleraSetup.inspectArbitrator(call, planned(request, primary)));
        }
        if (distinct(found, Inspection::version) > 1) {
            found.forEach(
                    (node, each) ->
                            errors.add(
                                    "%s has version %s; all must have the same"
                                            .formatted(node, each.version())));
        }
        if (!errors.isEmpty()) {
            throw CommandFailure.because(errors.toArray(String[]::new));
        }
        return found;
    }

    /** Finds the resources and sets that have the name, or would share a server with this set. */
    private List<String> conflicts() throws CommandFailure {
        List<String> errors = new ArrayList<>();
        if (ResourceSetup.isInUse(cluster, settings.name()) && !replacesResource()) {
            errors.add("the name '%s' is in use".formatted(settings.name()));
        }
        if (replaced()
                .filter(set -> set.isPassive() || !set.settings().remoteServers().isEmpty())
                .isPresent()) {
            errors.add(
                    "%s does not apply to a set that has a copy at another site"
                            .formatted(REPLACE));
        }
        errors.addAll(sharedServers(call, settings, nodes));
        return errors;
    }

    /** Describes the sets that would share a server with a new one. */
    static List<String> sharedServers(DatabaseCall call, Settings settings, List<String> nodes)
            throws CommandFailure {
        List<String> errors = new ArrayList<>();
        for (String name : SetStore.names(call.node().state())) {
            ReplicaSet other = new SetStore(call.node(), name).set();
            Settings theirs = other.settings();
            boolean sameData =
                    theirs.engine().defaultPort() == settings.engine().defaultPort()
                            && theirs.text(Option.DATA_DIRECTORY)
                                    .equals(settings.text(Option.DATA_DIRECTORY));
            if (!name.equals(settings.name())
                    && (GaleraSetup.sharesGroupPort(settings, nodes, other)
                            || (nodes.stream().anyMatch(node -> other.find(node).isPresent())
                                    && (sameData || theirs.port() == settings.port())))) {
                errors.add(
                        "the set '%s' has the same port or data directory on these nodes"
                                .formatted(name));
            }
        }
        return errors;
    }

    private boolean replacesResource() {
        return arguments.has(REPLACE)
                && ResourceStates.configured(cluster, DatabaseAgent.TYPE).contains(settings.name());
    }

    private Optional<ReplicaSet> replaced() throws CommandFailure {
        return replacesResource() && SetStore.names(cluster).contains(settings.name())
                ? Optional.of(new SetStore(call.node(), settings.name()).set())
                : Optional.empty();
    }

    private static long distinct(
            Map<String, Inspection> found, Function<Inspection, String> field) {
        return found.values().stream().map(field).distinct().count();
    }

    private int create(ReplicaSet set) throws CommandFailure, IOException, InterruptedException {
        if (cluster.membership().voters() < 3) {
            call.progress(
                    "Warning: with two voters, the loss of a machine needs a fence device or an"
                            + " operator; add a witness: aplomb quorum witness add HOST");
        }
        storePassword();
        SetStore store = new SetStore(call.node(), set.name());
        if (replacesResource()) {
            call.resources().run("resource", "disable", set.name() + "-clone", "--wait");
            store.create(set);
            call.resources().run("resource", "cleanup", set.name());
            call.resources().run("resource", "enable", set.name() + "-clone");
        } else {
            store.create(set);
            createResource(call.resources(), set);
        }
        call.progress("preparing the primary on " + set.primary());
        call.await(store, MemberCommands.CLONE_LIMIT, SetupCommand::isServing);
        for (Member replica : set.replicas()) {
            call.progress("attaching " + replica.node());
            call.await(
                    store,
                    MemberCommands.CLONE_LIMIT,
                    now -> MemberCommands.isSettled(now, now.member(replica.node())));
        }
        Optional<String> arbitrator = settings.arbitrator();
        if (arbitrator.isPresent()) {
            call.await(
                    store,
                    ARBITRATOR_LIMIT,
                    now -> now.component().view().contains(arbitrator.get()));
        }
        return call.finish(store);
    }

    static boolean isServing(ReplicaSet set) throws CommandFailure {
        if (set.phase() instanceof Phase.Initializing) {
            boolean _ = MemberCommands.isDone(set.member(set.primary()));
        } else if (set.phase() instanceof Phase.Electing electing) {
            throw CommandFailure.because(set.primary() + ": " + electing.reason());
        }
        return set.phase() instanceof Phase.Serving;
    }

    private void storePassword() throws CommandFailure, IOException, InterruptedException {
        String name = settings.replicationSecret();
        if (!cluster.secrets().containsKey(name)) {

            String value =
                    settings.engine() == Engine.GALERA
                            ? GaleraSetup.newCredentials()
                            : newPassword();
            new SecretStore(call.node(), call.state())
                    .set(
                            name,
                            value,
                            LiveCluster.author(
                                    call.tool().caller().request(), Optional.of(call.node())));
        }
    }

    static String newPassword() {
        byte[] bytes = new byte[PASSWORD_BYTES];
        new SecureRandom().nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /** Creates the cluster resource of a set whose state and secret exist. */
    static void createResource(ResourceSetup resources, ReplicaSet set)
            throws CommandFailure, InterruptedException {
        resources.createClone(
                set.name(),
                set.members().stream().map(Member::node).toList(),
                "aplomb:" + DatabaseAgent.TYPE,
                "password={secret:%s}".formatted(set.settings().replicationSecret()),
                "promotable");
    }
}
