package io.aplomb.monitoring.node;

import io.aplomb.host.process.ProcessRunner;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Runner for an external Mon monitor or alert. Blocks; an interrupt kills the process and its
 * descendants.
 */
final class MonScript {

    /** Output beyond this limit is read and discarded. */
    private static final int MAX_OUTPUT_BYTES = 256 * 1024;

    /**
     * How long to wait for remaining output after exit, since a descendant may keep the pipe open.
     */
    private static final long OUTPUT_DRAIN_MS = 500;

    private MonScript() {}

    /**
     * Runs a program.
     *
     * @param environment variables to add to this process's environment
     * @param input the program's standard input
     * @throws IOException if it cannot be started
     */
    static ProcessRunner.Result run(
            List<String> command, Map<String, String> environment, String input, long limitMs)
            throws IOException, InterruptedException {
        return new ProcessRunner(command)
                .addEnvironment(environment)
                .input(input)
                .captureMerged(MAX_OUTPUT_BYTES)
                .drainMs(OUTPUT_DRAIN_MS)
                .run(limitMs, TimeUnit.MILLISECONDS);
    }
}
