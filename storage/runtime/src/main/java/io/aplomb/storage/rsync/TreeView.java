package io.aplomb.storage.rsync;

import io.aplomb.cluster.agent.AgentPaths;
import io.aplomb.cluster.agent.Mounts;
import io.aplomb.host.file.FileTrees;
import io.aplomb.host.process.ProcessRunner;
import io.aplomb.storage.program.MountScripts;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A second mount of a directory, which only root can reach, and on which the kernel follows no
 * symbolic link ({@code nosymfollow}, mount(8)). Immutable.
 *
 * <p>A mirror copies the files of several users, so it must run as root. Those users can replace a
 * directory by a link at any moment. Through a view, such a link leads nowhere: neither out of the
 * tree, nor to another user's files in it.
 *
 * @param path the mount point, in a private directory
 */
public record TreeView(Path path, AgentPaths paths) implements AutoCloseable {
    private static final String PREFIX = "view-";

    /** Distinguishes this process's views from those that a daemon has left when it died. */
    private static final String OWN_PREFIX = PREFIX + UUID.randomUUID();

    private static final int TIMEOUT_S = 60;
    private static final int MESSAGE_BYTES = 1000;

    /** The mount is private, or one that later covers the directory would also cover it. */
    public static final String MOUNT = "mount --bind \"$1\" \"$2\" && mount --make-private \"$2\"";

    /** Mounts a new view of a directory below a private one. */
    public static TreeView open(Path directory, Path staging, AgentPaths paths)
            throws IOException, InterruptedException {
        TreeView view = new TreeView(Files.createTempDirectory(staging, OWN_PREFIX), paths);
        try {
            run(paths, MOUNT, directory, view.path);
            view.restrict();
            return view;
        } catch (IOException | InterruptedException failed) {
            view.close();
            throw failed;
        }
    }

    /**
     * Removes the views that a daemon has left when it died. One that is in use must stay, or its
     * rsync could take the bare mount point for an empty source.
     */
    public static void closeAbandoned(Path staging, AgentPaths paths) throws IOException {
        for (Path each : FileTrees.children(staging)) {
            String name = String.valueOf(each.getFileName());
            if (name.startsWith(PREFIX) && !name.startsWith(OWN_PREFIX)) {
                new TreeView(each, paths).close();
            }
        }
    }

    /** Makes a view of the bind mount on {@link #path}. */
    public void restrict() throws IOException, InterruptedException {
        run(paths, MountScripts.followNoLinks("$1"), path);
    }

    /** Runs a script that changes mounts, with paths as its arguments. */
    public static void run(AgentPaths paths, String script, Path... arguments)
            throws IOException, InterruptedException {
        List<String> command =
                Stream.concat(
                                Stream.of("/bin/sh", "-c", script, "sh"),
                                Stream.of(arguments).map(Path::toString))
                        .toList();
        ProcessRunner.Result result =
                new ProcessRunner(command)
                        .addEnvironment(Map.of("PATH", paths.searchPath()))
                        .captureMerged(MESSAGE_BYTES)
                        .run(TIMEOUT_S, TimeUnit.SECONDS);
        if (result.status() != 0) {
            throw new IOException(
                    "cannot change the mounts of %s: %s"
                            .formatted(arguments[0], result.output().strip()));
        }
    }

    /** Unmounts the view, also on a thread that has been interrupted. */
    @Override
    public void close() throws IOException {
        boolean interrupted = Thread.interrupted();
        try {
            if (Mounts.read().at(path).isPresent()) {
                run(paths, "umount --lazy \"$1\" || ! mountpoint -q \"$1\"", path);
            }
            Files.deleteIfExists(path);
        } catch (InterruptedException _) {
            interrupted = true;
            throw new InterruptedIOException("interrupted while unmounting " + path);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
