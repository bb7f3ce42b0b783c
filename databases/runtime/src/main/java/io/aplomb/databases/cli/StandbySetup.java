package io.aplomb.databases.cli;

import io.aplomb.cluster.cli.Arguments;
import io.aplomb.cluster.cli.CommandFailure;
import io.aplomb.cluster.cli.ResourceSetup;
import io.aplomb.databases.model.HistoryEntry;
import io.aplomb.databases.model.Member;
import io.aplomb.databases.model.Option;
import io.aplomb.databases.model.Phase;
import io.aplomb.databases.model.ReplicaSet;
import io.aplomb.databases.model.SetSummary;
import io.aplomb.databases.model.Settings;
import io.aplomb.databases.node.MemberClient;
import io.aplomb.databases.node.SetStore;
import io.aplomb.databases.server.Inspection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The creation of a replica set that follows the set of another site. Not thread-safe. */
public final class StandbySetup {

    private final DatabaseCall call;
    private final Arguments arguments;
    private final ReplicaSet planned;

    /**
     * Plans the set from the options of {@code aplomb site add database}.
     *
     * @param source the other site's set, which has a primary
     */
    public StandbySetup(
            ResourceSetup resources,
            MemberClient peers,
            Path state,
            Arguments arguments,
            String name,
            SetSummary source)
            throws CommandFailure {
        this.call = new DatabaseCall(resources, Arguments.NONE, peers, state);
        this.arguments = arguments;
        Settings settings =
                new Settings(name, source.engine().ofCopy(), source.options(), source.servers());
        for (Option option :
                List.of(
                        Option.DATA_DIRECTORY,
                        Option.PROGRAM_DIRECTORY,
                        Option.CONFIGURATION_FILE)) {
            Optional<String> value = arguments.value("--" + option.label());
            if (value.isPresent()) {
                settings = settings.with(option, SettingCommands.valid(option, value.get()));
            }
        }
        String nodes =
                arguments
                        .value("--nodes")
                        .orElseThrow(
                                () ->
                                        CommandFailure.because(
                                                "--nodes is required: the nodes of this site that get a copy"));
        List<Member> members =
                Arrays.stream(nodes.split(",", -1))
                        .distinct()
                        .map(
                                node ->
                                        new Member(
                                                node,
                                                Member.Tags.DEFAULT,
                                                Member.Status.UNKNOWN,
                                                Member.Request.CLONE))
                        .toList();
        this.planned =
                ReplicaSet.create(settings, source.primary(), members)
                        .withIdentity(source.identity())
                        .with(new Phase.Standby(source.epoch()))
                        .withEvent(
                                System.currentTimeMillis(),
                                HistoryEntry.Kind.CREATED,
                                source.primary(),
                                "is the primary, at the other site");
    }

    /** Examines every node without changing it, and fails if one is unsuitable. */
    public void check() throws CommandFailure, IOException, InterruptedException {
        call.resources().requireFreeName(planned.name());
        call.resources().requireOnline(planned.members().stream().map(Member::node).toList());
        List<String> conflicts =
                SetupCommand.sharedServers(
                        call,
                        planned.settings(),
                        planned.members().stream().map(Member::node).toList());
        if (!conflicts.isEmpty()) {
            throw CommandFailure.because(conflicts.toArray(String[]::new));
        }
        for (Member member : planned.members()) {
            Inspection found = inspect(member.node());
            if (found.userData()) {
                MemberCommands.confirmOverwrite(call, arguments, member.node(), found);
            }
        }
    }

    private Inspection inspect(String node) throws CommandFailure {
        try {
            Inspection found = call.peers().inspect(node, planned);
            if (!found.errors().isEmpty()) {
                throw CommandFailure.because(
                        found.errors().stream()
                                .map(each -> node + ": " + each)
                                .toArray(String[]::new));
            }
            return found;
        } catch (IOException failed) {
            throw CommandFailure.because(node + ": " + failed.getMessage());
        }
    }

    /** Returns the name of the secret that this site needs from the other. */
    public String secret() {
        return planned.settings().replicationSecret();
    }

    /** Commits the set and creates its resource. The {@link #secret} must exist. */
    public void start() throws CommandFailure, IOException, InterruptedException {
        new SetStore(call.node(), planned.name()).create(planned);
        SetupCommand.createResource(call.resources(), planned);
    }

    /** Waits until every member is streaming, and prints the progress. */
    public void awaitClones() throws CommandFailure, IOException, InterruptedException {
        SetStore store = new SetStore(call.node(), planned.name());
        for (Member member : planned.members()) {
            call.progress("copying the database to " + member.node());
            call.await(
                    store,
                    MemberCommands.CLONE_LIMIT,
                    now -> MemberCommands.isSettled(now, now.member(member.node())));
        }
    }
}
