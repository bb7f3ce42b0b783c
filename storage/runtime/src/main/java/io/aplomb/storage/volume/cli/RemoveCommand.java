package io.aplomb.storage.volume.cli;

import io.aplomb.host.command.CommandFailure;
import io.aplomb.storage.gluster.Gluster;
import io.aplomb.storage.volume.Brick;
import io.aplomb.storage.volume.BrickReport;
import io.aplomb.storage.volume.Definition;
import io.aplomb.storage.volume.Volume;
import io.aplomb.storage.volume.node.VolumeResources;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The subcommands {@code remove} and {@code destroy}. */
final class RemoveCommand {

    private RemoveCommand() {}

    record Removal(String name, boolean destroyed) {}

    static int run(VolumeCall call) throws CommandFailure, IOException, InterruptedException {
        String name = call.operand(0);
        Volume volume = call.volume(name);
        boolean destroy = isConfirmedDestroy(call);
        ClientResources.refuse(
                call.observe(name).reports().values().stream()
                        .filter(BrickReport::isFilling)
                        .map(each ->
                                "the brick %s is being filled; to wait for that, run: aplomb volume heal %s"
                                        .formatted(each.brick(), name))
                        .toList());
        if (destroy) {
            checkDestroy(call, volume);
        }
        unmount(call, name, call.arguments().confirms("in-use"));

        if (destroy) {
            destroy(call, volume);
        }
        call.store().remove(name);
        return call.print(
                new Removal(name, destroy),
                destroy
                        ? "The volume %s and its files were deleted.\n".formatted(name)
                        : "The cluster no longer manages %s. It still runs, with all its files; see aplomb volume adopt.\n"
                                .formatted(name));
    }

    /** Returns whether the subcommand is {@code destroy}, and fails if that is not confirmed. */
    static boolean isConfirmedDestroy(VolumeCall call) throws CommandFailure {
        boolean destroy = call.arguments().name().equals("destroy");
        String name = call.operand(0);
        if (destroy && !call.arguments().confirms(name)) {
            throw CommandFailure.because(
                    "this would delete all files of %s, so nothing was changed".formatted(name),
                    "  to accept that, add: --confirm " + name);
        }
        return destroy;
    }

    private static void checkDestroy(VolumeCall call, Volume volume) throws CommandFailure {
        for (String node : volume.nodes()) {
            call.member(node);
        }
        Volume current = call.observe(volume.name());
        ClientResources.refuse(
                current.definition().bricks().stream()
                        .filter(each -> current.report(each).space().sizeBytes() == 0)
                        .map(each ->
                                "the files of %s cannot be reached; nothing was changed"
                                        .formatted(each.name()))
                        .toList());
    }

    /** Removes the mounts and the export of a volume. Without force, none may be in use. */
    static void unmount(VolumeCall call, String name, boolean force)
            throws CommandFailure, IOException, InterruptedException {
        Optional<String> directory = call.configured().directory(name);
        VolumeResources resources = call.configured();
        List<String> own = ClientResources.of(call, name);
        ClientResources.refuse(
                own.stream()
                        .flatMap(each -> resources.dependencies(each + "-clone").stream())
                        .map(
                                "another resource depends on the volume; first run: aplomb constraint delete %s"
                                        ::formatted)
                        .toList());
        if (directory.isPresent() && !force) {
            for (String node : resources.runningOn(name)) {
                try {
                    call.peers().checkUnused(node, directory.get());
                } catch (IOException used) {
                    throw CommandFailure.because(
                            String.valueOf(used.getMessage()),
                            "  stop them, or add: --confirm in-use");
                }
            }
        }
        for (String each : own) {
            call.pcs("resource delete " + each);
        }
        if (directory.isPresent()) {
            for (String node : call.onlineNodes()) {
                call.peers().releaseMountPoint(node, directory.get());
            }
        }
    }

    private static void destroy(VolumeCall call, Volume volume)
            throws IOException, InterruptedException {
        Gluster gluster = call.gluster(volume);
        Definition definition = gluster.run("volume", "info").volumes().get(volume.name());
        // It is absent if an earlier run was interrupted.
        if (definition != null) {
            if (!definition.id().equals(volume.definition().id())) {
                throw new IOException(
                        "Gluster has another volume of this name; nothing was deleted");
            }
            if (definition.started()) {
                gluster.change("stop", volume.name(), List.of());
            }
            gluster.change("delete", volume.name(), List.of());
        }
        for (Brick brick : volume.definition().bricks()) {
            call.peers().erase(volume, brick);
        }
    }
}
