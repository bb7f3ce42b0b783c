package io.aplomb.storage.volume.cli;

import io.aplomb.cluster.cli.Arguments;
import io.aplomb.cluster.cli.CommandFailure;
import io.aplomb.storage.volume.Brick;
import io.aplomb.storage.volume.Definition;
import io.aplomb.storage.volume.GlusterReply;
import io.aplomb.storage.volume.Volume;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The subcommand {@code grow}. Clients keep reading and writing meanwhile. */
final class GrowCommand {
    private static final Duration REBALANCE_LIMIT = Duration.ofDays(7);

    private final Session session;
    private final Volume volume;
    private final String name;
    private final Definition definition;
    private final NewBricks bricks;

    private GrowCommand(Session session, Volume volume) {
        this.session = session;
        this.volume = volume;
        this.name = volume.name();
        this.definition = volume.definition();
        this.bricks = new NewBricks(session, name);
    }

    static int run(Session session) throws CommandFailure, IOException, InterruptedException {
        String name =
                session.parse(
                                List.of("NAME"),
                                Set.of(NewBricks.ALLOW_ROOT_DISK),
                                Set.of("--disk", "--nodes", NewBricks.ARBITER))
                        .getFirst();
        GrowCommand command = new GrowCommand(session, session.whole(name));
        Arguments arguments = session.arguments();
        if (arguments.has("--disk") || arguments.has("--nodes")) {
            command.addSet();
            command.rebalance();
        } else if (arguments.has(NewBricks.ARBITER)) {
            command.addArbiters(session.required(NewBricks.ARBITER));
        } else {
            command.rebalance();
        }
        return session.finish(name);
    }

    private List<String> copies(List<Brick> set) {
        return set.stream().filter(each -> !each.arbiter()).map(volume::node).toList();
    }

    private void addSet() throws CommandFailure, IOException, InterruptedException {
        List<Brick> last = definition.sets().getLast();
        List<String> nodes =
                session.nodes(
                        session.arguments()
                                .value("--nodes")
                                .orElse(String.join(",", copies(last))));
        if (nodes.size() != copies(last).size()) {
            throw CommandFailure.because(
                    "--nodes takes %d nodes for this volume".formatted(copies(last).size()));
        }
        bricks.addCopies(nodes, session.required("--disk"));
        if (definition.hasArbiter()) {
            String usual = volume.node(last.getLast()) + ':' + NewBricks.disk(name, last.getLast());
            bricks.addArbiter(
                    session.arguments().value(NewBricks.ARBITER).orElse(usual),
                    definition.sets().size() + 1,
                    nodes);
        } else if (session.arguments().has(NewBricks.ARBITER)) {
            throw CommandFailure.because(
                    "the volume has no arbiter; add it in a command of its own");
        }
        add(bricks.arguments());
    }

    private void addArbiters(String place)
            throws CommandFailure, IOException, InterruptedException {
        if (definition.replicas() != 2) {
            throw CommandFailure.because("only a volume of two copies can be given an arbiter");
        }
        for (int set = 0; set < definition.sets().size(); set++) {
            bricks.addArbiter(place, set + 1, copies(definition.sets().get(set)));
        }
        add(bricks.arguments("replica", "3", "arbiter", "1"));
        HealCommands.awaitHealed(session, name);
    }

    private void add(List<String> arguments)
            throws CommandFailure, IOException, InterruptedException {
        ClientResources.refuse(bricks.check());
        if (volume.hasManagementTls()) {
            List<String> all = new ArrayList<>(volume.nodes());
            all.addAll(bricks.nodes());
            ClientResources.refuse(SecureCommand.obstacles(session, all, Set.of()));
        }
        if (definition.bricks().stream().anyMatch(each -> volume.report(each).pending() > 0)) {
            throw CommandFailure.because(
                    "heals are pending", "  wait for them: aplomb volume heal " + name);
        }
        Map<String, String> servers = bricks.formPool(volume.nodes(), volume.hasManagementTls());
        session.store().update(name, known -> known.withServers(servers));
        session.progress("adding the bricks");
        session.gluster(volume).change("add-brick", name, arguments);
        session.await(
                ClientResources.LIMIT,
                () ->
                        session.volume(name).definition().bricks().size()
                                        > definition.bricks().size()
                                ? Optional.empty()
                                : Optional.of("waiting for the new bricks"));
        CreateCommand.awaitReports(session, name);
    }

    private void rebalance() throws CommandFailure, IOException, InterruptedException {
        if (!isRebalancing()) {
            session.progress(
                    "spreading the files over the bricks; this goes on if the command is interrupted");
            session.gluster(volume).change("rebalance", name, List.of("start"));
        }
        session.await(
                REBALANCE_LIMIT,
                () ->
                        Optional.of(progress())
                                .filter(GlusterReply.Rebalance::running)
                                .map(GrowCommand::text));
        GlusterReply.Rebalance result = progress();
        session.progress(text(result));
        if (!result.complete() || result.failures() > 0) {
            throw CommandFailure.because(
                    "the rebalance did not complete, so some files are still on their former bricks",
                    "  see /var/log/glusterfs/%s-rebalance.log, and repeat it: aplomb volume grow %s"
                            .formatted(name, name));
        }
    }

    private boolean isRebalancing() throws InterruptedException {
        try {
            return progress().running();
        } catch (IOException _) {
            return false; // none has ever been started
        }
    }

    private GlusterReply.Rebalance progress() throws IOException, InterruptedException {
        return session.gluster(volume).run("volume", "rebalance", name, "status").rebalance();
    }

    private static String text(GlusterReply.Rebalance it) {
        return "rebalance: %d files examined, %d moved (%s), %d skipped, %d failed"
                .formatted(
                        it.scannedFiles(),
                        it.movedFiles(),
                        VolumeText.size(it.movedBytes()),
                        it.skippedFiles(),
                        it.failures());
    }
}
