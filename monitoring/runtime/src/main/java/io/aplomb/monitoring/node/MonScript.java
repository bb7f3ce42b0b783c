package io.aplomb.monitoring.node;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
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

    private static final int CHUNK = 8192;

    private MonScript() {}

    /**
     * Result of a run.
     *
     * @param timedOut whether the process was killed for exceeding the time limit
     */
    record Result(int exit, String output, boolean timedOut) {}

    /**
     * Runs a program.
     *
     * @param environment variables to add to this process's environment
     * @param input the program's standard input
     * @throws IOException if it cannot be started
     */
    static Result run(
            List<String> command, Map<String, String> environment, String input, long limitMs)
            throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().putAll(environment);
        if (input.isEmpty()) {
            builder.redirectInput(ProcessBuilder.Redirect.from(new File("/dev/null")));
        }
        Process process = builder.start();
        CompletableFuture<Void> drained = new CompletableFuture<>();
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        Thread _ =
                Thread.ofVirtual()
                        .start(
                                () -> {
                                    read(process.getInputStream(), output);
                                    drained.complete(null);
                                });
        try {
            if (!input.isEmpty()) {
                Thread _ = Thread.ofVirtual().start(() -> write(process, input));
            }
            boolean done = process.waitFor(limitMs, TimeUnit.MILLISECONDS);
            if (done) {
                drained.completeOnTimeout(null, OUTPUT_DRAIN_MS, TimeUnit.MILLISECONDS).join();
            }
            String text;
            synchronized (output) {
                text = output.toString(StandardCharsets.UTF_8);
            }
            return new Result(done ? process.exitValue() : -1, text, !done);
        } finally {
            if (process.isAlive()) {
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                process.destroyForcibly();
            }
        }
    }

    private static void read(InputStream from, ByteArrayOutputStream into) {
        byte[] chunk = new byte[CHUNK];
        try (from) {
            for (int count = from.read(chunk); count >= 0; count = from.read(chunk)) {
                synchronized (into) {
                    into.write(chunk, 0, Math.min(count, MAX_OUTPUT_BYTES - into.size()));
                }
            }
        } catch (IOException killed) {
            return;
        }
    }

    /** Writes the input, ignoring errors because the program need not read it. */
    private static void write(Process process, String input) {
        try (OutputStream out = process.getOutputStream()) {
            out.write(input.getBytes(StandardCharsets.UTF_8));
        } catch (IOException notRead) {
            return;
        }
    }
}
