package io.aplomb.storage.mirror.node;

import io.aplomb.cluster.agent.AgentPaths;
import io.aplomb.cluster.agent.Mounts;
import io.aplomb.storage.mirror.Mark;
import io.aplomb.storage.program.FixedPath;
import io.aplomb.storage.rsync.RsyncClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A directory that can be an end of a mirror, as one node sees it. Immutable.
 *
 * @param mark null if it has none
 */
public record DirectoryInspection(boolean hasFiles, @Nullable Mark mark) {

    /**
     * Examines a directory without changing it.
     *
     * @throws IOException if it is unsuitable
     */
    static DirectoryInspection of(Path path, AgentPaths paths) throws IOException {
        RsyncClient.program(paths);
        if (!Files.isDirectory(path)) {
            throw new IOException(path + " is not a directory; create it, or mount its disk");
        }
        if (!path.toRealPath().equals(path)) {
            throw new IOException(
                    "%s contains a symbolic link; use %s".formatted(path, path.toRealPath()));
        }
        if (paths.state().toAbsolutePath().startsWith(path) || paths.run().startsWith(path)) {
            throw new IOException(path + " contains the cluster's own files");
        }
        FixedPath.require(path);
        requireOneFileSystem(path);
        MirrorDirectory directory = new MirrorDirectory(path);
        return new DirectoryInspection(directory.hasFiles(), directory.mark().orElse(null));
    }

    /**
     * Fails if another file system is mounted below the path. A switchover could not make another
     * mount read-only, and its disk has no mark.
     */
    static void requireOneFileSystem(Path path) throws IOException {
        for (Mounts.Mount mount : Mounts.read().under(path)) {
            if (!mount.directory().equals(path)) {
                throw new IOException(
                        "another file system is mounted on %s; it needs a mirror of its own"
                                .formatted(mount.directory()));
            }
        }
    }
}
