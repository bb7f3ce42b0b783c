package io.aplomb.storage.mirror.node;

import io.aplomb.cluster.agent.AgentPaths;
import io.aplomb.storage.mirror.Mirror;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** The files of a mirror in a node's run directory, which outlive the daemon. Immutable. */
record MirrorFiles(AgentPaths paths, String name) {

    /** Returns the directory of these files and of the mount points, which only root can enter. */
    Path staging() {
        return paths.run().toAbsolutePath().resolve("aplomb-mirror-" + name);
    }

    void createStaging() throws IOException {
        Files.createDirectories(paths.run());
        Files.createDirectories(
                staging(),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }

    /** Returns the file that exists while the resource is started. */
    Path started() {
        return staging().resolve("started");
    }

    /** Returns the file that exists while the resource is promoted. */
    Path promoted() {
        return staging().resolve("promoted");
    }

    WriteProtection protection(Mirror mirror) {
        return new WriteProtection(
                Path.of(mirror.endOf(paths.node()).orElseThrow().directory()), staging(), paths);
    }
}
