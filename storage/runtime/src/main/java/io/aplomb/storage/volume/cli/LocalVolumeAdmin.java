package io.aplomb.storage.volume.cli;

import io.aplomb.api.admin.Outcome;
import io.aplomb.cluster.controller.Member;
import io.aplomb.host.command.CommandFailure;
import io.aplomb.storage.gluster.Gluster;
import io.aplomb.storage.volume.Definition;
import io.aplomb.storage.volume.Safety;
import io.aplomb.storage.volume.ServerChange;
import io.aplomb.storage.volume.Tuning;
import io.aplomb.storage.volume.Volume;
import io.aplomb.storage.volume.VolumeEngine;
import io.aplomb.storage.volume.VolumeSpec;
import io.aplomb.storage.volume.node.VolumeAdmin;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The {@link VolumeAdmin} inside the daemon. A creation examines every node first, and changes
 * nothing unless all are suitable. Not thread-safe.
 *
 * @param call receives the progress; its arguments are not read
 */
record LocalVolumeAdmin(VolumeCall call) implements VolumeAdmin {
    @Override
    public Outcome ensure(VolumeSpec spec)
            throws CommandFailure, IOException, InterruptedException {
        return ensure(spec, Safety.CLIENT_PERMISSIONS);
    }

    /** Like {@link #ensure(VolumeSpec)}, with the further options that a new volume gets. */
    Outcome ensure(VolumeSpec spec, Map<String, String> options)
            throws CommandFailure, IOException, InterruptedException {
        String name = CreateCommand.validName(spec.name());
        List<String> nodes = call.nodes(String.join(",", spec.nodes()));
        Optional<String> arbiter = arbiter(spec, nodes);
        NewBricks bricks = new NewBricks(call, name);
        bricks.addCopies(nodes, spec.disk(), spec.rootDisk());
        if (arbiter.isPresent()) {
            bricks.addArbiter(arbiter.get(), 1, nodes);
        }
        Optional<ClientResources.Mount> mount = mount(spec);
        Optional<Volume> known = call.store().find(name);
        boolean mounted = call.configured().directory(name).isPresent();
        if (call.drbd().find(name).isPresent()
                || known.filter(each ->
                                !bricks.areIn(each.definition())
                                        || (mounted
                                                && !mount.stream()
                                                        .allMatch(wanted -> wanted.exists(call))))
                        .isPresent()) {
            return Outcome.conflict("the volume '%s' exists".formatted(name));
        }
        if (known.isEmpty()) {
            boolean begun = isBegun(spec, bricks);
            check(spec, bricks, mount, begun);
            create(spec, bricks, arbiter.isPresent(), begun, options);
        } else if (mount.isPresent() && !mounted) {
            ClientResources.refuse(mountObstacles(spec, mount.get()));
        }
        CreateCommand.awaitReports(call, name);
        if (mount.isPresent()) {
            if (mounted) {
                ClientResources.awaitStart(call, name, mount.get().nodes());
            } else {
                mount.get().create(call);
            }
        }
        return Outcome.of(known.isEmpty() || (mount.isPresent() && !mounted));
    }

    @Override
    public void remove(String name) throws CommandFailure, IOException, InterruptedException {
        if (call.store().find(name).isPresent()) {
            RemoveCommand.unmount(call, name, false);
            call.store().remove(name);
        }
    }

    @Override
    public void requireCompleteWithout(String name, String node)
            throws CommandFailure, IOException, InterruptedException {
        ServerReplacement.requireCompleteWithout(call, name, node);
    }

    @Override
    public void changeServer(String name, ServerChange change)
            throws CommandFailure, IOException, InterruptedException {
        new ServerReplacement(call, name, change).run();
    }

    private Optional<ClientResources.Mount> mount(VolumeSpec spec) throws CommandFailure {
        if (spec.mount().isEmpty()) {
            return Optional.empty();
        }
        VolumeSpec.Mount wanted = spec.mount().get();
        return Optional.of(
                new ClientResources.Mount(
                        spec.name(),
                        VolumeCall.directory(wanted.directory()),
                        call.nodes(String.join(",", wanted.nodes()))));
    }

    private Optional<String> arbiter(VolumeSpec spec, List<String> nodes) throws CommandFailure {
        Optional<String> named = spec.arbiter();
        boolean declined = spec.noArbiter();
        if (nodes.size() == 1
                && named.isEmpty()
                && call.state().membership().members().size() == 1) {
            return Optional.empty();
        }
        if (nodes.size() < 2 || nodes.size() > 3) {
            throw CommandFailure.because(
                    "--machines takes two or three nodes; add more with aplomb volume grow");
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
                        .orElseThrow(() ->
                                CommandFailure.because(
                                        "two copies need a third vote, and the cluster has no witness",
                                        "  add one: aplomb quorum witness add HOST",
                                        "  or name a third node: --arbiter MACHINE",
                                        "  or accept that the volume is unavailable without %s: --no-arbiter"
                                                .formatted(nodes.getFirst()))));
    }

    /**
     * Returns whether Gluster has the volume as an interrupted creation leaves it. That has exactly
     * the planned bricks, and is started only once it has all options.
     */
    private boolean isBegun(VolumeSpec spec, NewBricks bricks)
            throws IOException, InterruptedException {
        String first = spec.nodes().getFirst();
        if (call.peers().find(first, spec.name()).isEmpty()) {
            return false;
        }
        Definition found = call.peers().gluster(first).definition(spec.name());
        return bricks.areIn(found)
                && found.bricks().size() == bricks.nodes().size()
                && (!found.started()
                        || (found.requiresTls() && Safety.missingOptions(found).isEmpty()));
    }

    private void check(
            VolumeSpec spec, NewBricks bricks, Optional<ClientResources.Mount> mount, boolean begun)
            throws CommandFailure, IOException {
        List<String> errors = new ArrayList<>(begun ? List.of() : bricks.check());
        List<String> users = new ArrayList<>(bricks.nodes());
        mount.ifPresent(each -> users.addAll(each.nodes()));
        errors.addAll(SecureCommand.obstacles(call, users, Set.of()));
        mount.ifPresent(each -> errors.addAll(mountObstacles(spec, each)));
        for (String node : call.onlineNodes()) {
            if (!begun && call.peers().find(node, spec.name()).isPresent()) {
                errors.add(
                        "%s has a Gluster volume '%s'; see aplomb volume adopt"
                                .formatted(node, spec.name()));
            }
        }
        ClientResources.refuse(errors);
    }

    private List<String> mountObstacles(VolumeSpec spec, ClientResources.Mount mount) {
        List<String> errors = new ArrayList<>(mount.check(call));
        Path brick = Path.of(spec.disk(), spec.name());
        Path directory = Path.of(mount.directory());
        if (brick.startsWith(directory) || directory.startsWith(brick)) {
            errors.add("the mount point %s overlaps the brick %s".formatted(directory, brick));
        }
        return errors;
    }

    private void create(
            VolumeSpec spec,
            NewBricks bricks,
            boolean hasArbiter,
            boolean begun,
            Map<String, String> options)
            throws CommandFailure, IOException, InterruptedException {
        String name = spec.name();
        call.progress("joining the servers");
        Map<String, String> servers = bricks.formPool(List.of(), true);
        Gluster gluster = call.peers().gluster(spec.nodes().getFirst());
        call.progress("creating the volume");
        if (!begun && spec.nodes().size() == 1) {
            gluster.change("create", name, bricks.arguments());
        } else if (!begun) {
            gluster.change(
                    "create",
                    name,
                    hasArbiter
                            ? bricks.arguments("replica", "3", "arbiter", "1")
                            : bricks.arguments("replica", Integer.toString(spec.nodes().size())));
        }
        Definition definition = gluster.definition(name);
        if (!definition.started()) {
            gluster.set(name, Safety.missingOptions(definition));
            gluster.set(name, Safety.TLS_OPTIONS);
            if (!options.isEmpty()) {
                gluster.set(name, options);
            }
            gluster.set(name, Tuning.missingOptions(definition));
            gluster.change("start", name, List.of());
        }
        call.store()
                .add(
                        new Volume(
                                name,
                                VolumeEngine.GLUSTER,
                                0,
                                gluster.definition(name),
                                servers,
                                Map.of()));
    }
}
