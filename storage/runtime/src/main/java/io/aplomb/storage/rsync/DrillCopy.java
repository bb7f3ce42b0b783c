package io.aplomb.storage.rsync;

import io.aplomb.cluster.agent.AgentPaths;
import io.aplomb.host.process.ProcessRunner;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * A writable copy beside a directory of a mirror, which the application of a drill uses. Immutable.
 *
 * @param directory the original, whose parent only root can change
 */
record DrillCopy(Path directory, AgentPaths paths) {

    private static final Duration LIMIT = Duration.ofHours(24);
    private static final int MESSAGE_BYTES = 1000;

    private Path path() {
        return directory.resolveSibling(directory.getFileName() + ".aplomb-drill");
    }

    /** Copies the files, in place of an earlier copy, and returns the directory. */
    Path create() throws IOException, InterruptedException {
        remove();
        // The mirror goes on meanwhile, and rsync exits with 24 if that removes a file.
        run(
                "\"$3\" -aHAXS --numeric-ids --exclude=/%s \"$1/\" \"$2/\" || [ $? = 24 ]"
                        .formatted(MirrorDirectory.METADATA));
        return path();
    }

    void remove() throws IOException, InterruptedException {
        run("rm -rf --one-file-system -- \"$2\"");
    }

    private void run(String script) throws IOException, InterruptedException {
        List<String> command =
                List.of(
                        "/bin/sh",
                        "-c",
                        script,
                        "sh",
                        directory.toString(),
                        path().toString(),
                        RsyncClient.program(paths));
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
