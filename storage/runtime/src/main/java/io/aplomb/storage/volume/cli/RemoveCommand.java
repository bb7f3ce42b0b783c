package io.aplomb.storage.volume.cli;

import io.aplomb.cluster.cli.CommandFailure;
import io.aplomb.cluster.controller.Member;
import io.aplomb.storage.gluster.Gluster;
import io.aplomb.storage.volume.Brick;
import io.aplomb.storage.volume.Definition;
import io.aplomb.storage.volume.Volume;
import io.aplomb.storage.volume.node.VolumeResources;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The subcommand {@code remove}. Files are deleted only if {@code --destroy} repeats the name. */
final class RemoveCommand {
    private static final String DESTROY = "--destroy";

    private RemoveCommand() {}

    record Removal(String name, boolean destroyed) {}

    static int run(Session session) throws CommandFailure, IOException, InterruptedException {
        String name = session.parse(List.of("NAME"), Set.of("--force"), Set.of(DESTROY)).getFirst();
        Volume volume = session.volume(name);
        boolean destroy = session.arguments().has(DESTROY);
        if (destroy) {
            checkDestroy(session, volume);
        }
        Optional<String> directory = session.resources().directory(name);
        removeResources(session, name, directory);
        if (directory.isPresent()) {
            for (String node : session.onlineNodes()) {
                session.peers().releaseMountPoint(node, directory.get());
            }
        }
        if (destroy) {
            destroy(session, volume);
        }
        session.store().remove(name);
        return session.print(
                new Removal(name, destroy),
                destroy
                        ? "The volume %s and its files were deleted.\n".formatted(name)
                        : "The cluster no longer manages %s. It still runs, with all its files; see aplomb volume adopt.\n"
                                .formatted(name));
    }

    private static void checkDestroy(Session session, Volume volume) throws CommandFailure {
        if (!session.required(DESTROY).equals(volume.name())) {
            throw CommandFailure.because(
                    "%s must repeat the name '%s'; nothing was changed"
                            .formatted(DESTROY, volume.name()));
        }
        for (String node : volume.nodes()) {
            Member _ = session.member(node);
        }
        Volume current = session.observe(volume.name());
        ClientResources.refuse(
                current.definition().bricks().stream()
                        .filter(each -> current.report(each).sizeBytes() == 0)
                        .map(
                                each ->
                                        "the files of %s cannot be reached; nothing was changed"
                                                .formatted(each.name()))
                        .toList());
    }

    private static void removeResources(Session session, String name, Optional<String> directory)
            throws CommandFailure, IOException, InterruptedException {
        VolumeResources resources = session.resources();
        List<String> own = ClientResources.of(session, name);
        ClientResources.refuse(
                own.stream()
                        .flatMap(each -> resources.dependencies(each + "-clone").stream())
                        .map(
                                "another resource depends on the volume; first run: aplomb constraint delete %s"
                                        ::formatted)
                        .toList());
        if (directory.isPresent() && !session.arguments().has("--force")) {
            for (String node : resources.runningOn(name)) {
                try {
                    session.peers().checkUnused(node, directory.get());
                } catch (IOException used) {
                    throw CommandFailure.because(
                            String.valueOf(used.getMessage()), "  stop them, or use --force");
                }
            }
        }
        for (String each : own) {
            session.pcs("resource delete " + each);
        }
    }

    private static void destroy(Session session, Volume volume)
            throws IOException, InterruptedException {
        Gluster gluster = session.gluster(volume);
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
            session.peers().erase(volume, brick);
        }
    }
}
