package io.aplomb.storage.rsync;

import io.aplomb.cluster.agent.AgentPaths;
import io.aplomb.cluster.agent.Mounts;
import io.aplomb.storage.mirror.Mark;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A directory that can be an end of a mirror, as one node sees it. Immutable.
 *
 * @param mark null if it has none
 */
record DirectoryInspection(boolean hasFiles, @Nullable Mark mark) {

    /** The permission to write, for the group or for all. */
    private static final int OTHERS_WRITE = 0022;

    private static final int STICKY = 01000;

    /**
     * Examines a directory without changing it.
     *
     * @throws IOException if it is unsuitable
     */
    static DirectoryInspection of(Path path, AgentPaths paths) throws IOException {
        String _ = RsyncClient.program(paths);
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
        requireFixed(path);
        requireOneFileSystem(path);
        MirrorDirectory directory = new MirrorDirectory(path);
        return new DirectoryInspection(directory.hasFiles(), directory.mark().orElse(null));
    }

    /** Whoever can replace the directory by a link could direct root's rsync to any other. */
    private static void requireFixed(Path path) throws IOException {
        for (Path child = path; child.getParent() != null; child = child.getParent()) {
            Path parent = child.getParent();
            int mode = (int) Files.getAttribute(parent, "unix:mode");
            boolean guarded =
                    (mode & OTHERS_WRITE) == 0 || ((mode & STICKY) != 0 && isOwnedByRoot(child));
            if (!guarded || !isOwnedByRoot(parent)) {
                throw new IOException(
                        "a user other than root can rename %s; mirror %s instead"
                                .formatted(child, parent));
            }
        }
    }

    private static boolean isOwnedByRoot(Path path) throws IOException {
        return (int) Files.getAttribute(path, "unix:uid") == 0;
    }

    /** A switchover could not make another mount read-only, and its disk has no mark. */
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
