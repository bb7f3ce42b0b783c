package io.aplomb.storage.mirror.node;

import io.aplomb.cluster.agent.AgentPaths;
import io.aplomb.host.process.ProcessRunner;
import io.aplomb.storage.rsync.RsyncClient;
import io.aplomb.storage.rsync.TreeView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A writable copy beside a directory of a mirror, which the application of a drill uses. Immutable.
 *
 * @param directory the original, whose parent only root can change
 * @param staging a private directory for mount points
 */
record DrillCopy(Path directory, Path staging, AgentPaths paths) {

    private static final Duration LIMIT = Duration.ofHours(24);
    private static final int MESSAGE_BYTES = 1000;

    private Path path() {
        return directory.resolveSibling(directory.getFileName() + ".aplomb-drill");
    }

    /** Returns the private directory in which the copy is made, out of its owners' reach. */
    private Path unfinished() {
        return Path.of(path() + ".new");
    }

    /** Copies the files, in place of an earlier copy, and returns the directory. */
    Path create() throws IOException, InterruptedException {
        remove();
        Path copy =
                Files.createDirectory(
                                unfinished(),
                                PosixFilePermissions.asFileAttribute(
                                        PosixFilePermissions.fromString("rwx------")))
                        .resolve("files");
        try (TreeView original = TreeView.open(directory, staging, paths)) {
            // The mirror goes on meanwhile, and rsync exits with 24 if that removes a file.
            run(
                    "\"$3\" -aHAXS --numeric-ids --exclude=/%s \"$1/\" \"$2/\" || [ $? = 24 ]"
                            .formatted(MirrorDirectory.METADATA),
                    original.path().toString(),
                    copy.toString(),
                    RsyncClient.program(paths));
        }
        Files.move(copy, path(), StandardCopyOption.ATOMIC_MOVE);
        Files.delete(unfinished());
        return path();
    }

    /** Deletes the copy. rm works on descriptors, so no link can lead it elsewhere. */
    void remove() throws IOException, InterruptedException {
        run("rm -rf --one-file-system -- \"$@\"", path().toString(), unfinished().toString());
    }

    private void run(String script, String... arguments) throws IOException, InterruptedException {
        List<String> command =
                Stream.concat(Stream.of("/bin/sh", "-c", script, "sh"), Stream.of(arguments))
                        .toList();
        ProcessRunner.Result result =
                new ProcessRunner(command)
                        .addEnvironment(Map.of("PATH", paths.searchPath()))
                        .captureMerged(MESSAGE_BYTES)
                        .run(LIMIT.toSeconds(), TimeUnit.SECONDS);
        if (result.status() != 0) {
            throw new IOException(
                    "cannot change %s: %s".formatted(path(), result.output().strip()));
        }
    }
}
