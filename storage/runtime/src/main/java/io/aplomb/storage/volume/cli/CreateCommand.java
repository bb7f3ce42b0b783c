package io.aplomb.storage.volume.cli;

import io.aplomb.base.Suggestions;
import io.aplomb.cluster.cli.CommandFailure;
import io.aplomb.cluster.controller.Member;
import io.aplomb.storage.gluster.Gluster;
import io.aplomb.storage.volume.BrickState;
import io.aplomb.storage.volume.Safety;
import io.aplomb.storage.volume.Volume;
import io.aplomb.storage.volume.VolumeEngine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The subcommand {@code create}. It examines every node first, and changes nothing unless all are
 * suitable.
 */
final class CreateCommand {
    /** Valid for both Gluster and the cluster's configuration. */
    private static final Pattern NAME = Pattern.compile("[A-Za-z][\\w-]{0,31}");

    private static final String NO_ARBITER = "--no-arbiter";

    private CreateCommand() {}

    static String validName(String name) throws CommandFailure {
        if (!NAME.matcher(name).matches() || name.equals("all")) {
            throw CommandFailure.because(
                    "a name has up to 32 letters, digits, '_' and '-', begins with a letter, and is not 'all'");
        }
        return name;
    }

    static VolumeEngine engine(VolumeCall call) throws CommandFailure {
        String label = call.arguments().value("--engine").orElse(VolumeEngine.GLUSTER.label());
        List<String> labels = Stream.of(VolumeEngine.values()).map(VolumeEngine::label).toList();
        if (!labels.contains(label)) {
            throw CommandFailure.because(
                    "there is no engine '%s'".formatted(label),
                    "  " + Suggestions.advice(label, labels));
        }
        return VolumeEngine.values()[labels.indexOf(label)];
    }

    static int run(VolumeCall call) throws CommandFailure, IOException, InterruptedException {
        String name = validName(call.operand(0));
        VolumeEngine engine = engine(call);
        List<String> nodes = call.nodes(call.required("--nodes"));
        Optional<String> arbiter = arbiter(call, nodes);
        NewBricks bricks = new NewBricks(call, name);
        bricks.addCopies(nodes, call.required("--disk"));
        if (arbiter.isPresent()) {
            bricks.addArbiter(arbiter.get(), 1, nodes);
        }
        Optional<ClientResources.Mount> mount = ClientResources.Mount.of(call, name);
        check(call, name, bricks, mount);

        call.progress("joining the servers");
        Map<String, String> servers = bricks.formPool(List.of(), true);
        Gluster gluster = call.peers().gluster(nodes.getFirst());
        call.progress("creating the volume");
        gluster.change(
                "create",
                name,
                arbiter.isPresent()
                        ? bricks.arguments("replica", "3", "arbiter", "1")
                        : bricks.arguments("replica", Integer.toString(nodes.size())));
        gluster.set(name, Safety.missingOptions(gluster.definition(name)));
        gluster.set(name, Safety.TLS_OPTIONS);
        gluster.change("start", name, List.of());
        call.store().add(new Volume(name, engine, 0, gluster.definition(name), servers, Map.of()));
        awaitReports(call, name);
        if (mount.isPresent()) {
            mount.get().create(call);
        }
        return call.finish(name);
    }

    private static Optional<String> arbiter(VolumeCall call, List<String> nodes)
            throws CommandFailure {
        Optional<String> named = call.arguments().value(NewBricks.ARBITER);
        boolean declined = call.arguments().has(NO_ARBITER);
        if (nodes.size() < 2 || nodes.size() > 3) {
            throw CommandFailure.because(
                    "--nodes takes two or three nodes; add more with aplomb volume grow");
        }
        if (named.isPresent() && (declined || nodes.size() == 3)) {
            throw CommandFailure.because(
                    "--arbiter goes with two nodes, and not with --no-arbiter");
        }
        if (named.isPresent() || declined || nodes.size() == 3) {
            return named;
        }
        return Optional.of(
                call.state().membership().members().stream()
                        .filter(each -> !each.runsResources())
                        .map(Member::name)
                        .findFirst()
                        .orElseThrow(
                                () ->
                                        CommandFailure.because(
                                                "two copies need a third vote, and the cluster has no witness",
                                                "  add one: aplomb quorum witness add HOST",
                                                "  or name a third node: --arbiter NODE",
                                                "  or accept that the volume is unavailable without %s: %s"
                                                        .formatted(nodes.getFirst(), NO_ARBITER))));
    }

    private static void check(
            VolumeCall call, String name, NewBricks bricks, Optional<ClientResources.Mount> mount)
            throws CommandFailure, IOException {
        if (call.store().find(name).isPresent()) {
            throw CommandFailure.because("the volume '%s' exists".formatted(name));
        }
        List<String> errors = new ArrayList<>(bricks.check());
        List<String> users = new ArrayList<>(bricks.nodes());
        mount.ifPresent(each -> users.addAll(each.nodes()));
        errors.addAll(SecureCommand.obstacles(call, users, Set.of()));
        if (mount.isPresent()) {
            errors.addAll(mount.get().check(call));
            Path brick = Path.of(call.required("--disk"), name);
            Path directory = Path.of(mount.get().directory());
            if (brick.startsWith(directory) || directory.startsWith(brick)) {
                errors.add("the mount point %s overlaps the brick %s".formatted(directory, brick));
            }
        }
        for (String node : call.onlineNodes()) {
            if (call.peers().find(node, name).isPresent()) {
                errors.add(
                        "%s has a Gluster volume '%s'; see aplomb volume adopt"
                                .formatted(node, name));
            }
        }
        ClientResources.refuse(errors);
    }

    /**
     * Waits until the online servers of a started volume have committed the states of their bricks.
     */
    static void awaitReports(VolumeCall call, String name)
            throws CommandFailure, IOException, InterruptedException {
        call.await(
                ClientResources.LIMIT,
                () -> {
                    Volume volume = call.volume(name);
                    return volume.definition().bricks().stream()
                            .filter(
                                    each ->
                                            volume.definition().started()
                                                    && call.state().isUp(volume.node(each)))
                            .filter(each -> volume.report(each).state() == BrickState.UNKNOWN)
                            .map(each -> "waiting for the brick on " + volume.node(each))
                            .findFirst();
                });
    }
}
