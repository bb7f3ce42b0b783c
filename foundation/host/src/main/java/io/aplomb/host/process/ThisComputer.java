package io.aplomb.host.process;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The computer that runs a command, which may be a Mac if the command works through {@code ssh}.
 * These methods need only the JDK and a POSIX shell. Thread-safe.
 */
public final class ThisComputer {
    private static final String HOST_NAME = "/proc/sys/kernel/hostname";

    /** A script answers one short question. */
    private static final Duration SCRIPT_LIMIT = Duration.ofSeconds(10);

    private static final int MAX_OUTPUT_BYTES = 4096;

    private ThisComputer() {}

    /** Returns whether Linux's system calls and {@code /proc} can be used. */
    public static boolean isLinux() {
        return "Linux".equals(System.getProperty("os.name"));
    }

    /** Returns the host name without asking a resolver, or an empty text if it cannot be read. */
    public static String name() {
        try {
            return (isLinux()
                            ? Files.readString(Path.of(HOST_NAME))
                            : output(List.of(), "uname -n").orElse(""))
                    .strip();
        } catch (IOException unreadable) {
            return "";
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return "";
        }
    }

    /**
     * Returns whether standard output is a terminal. {@link System#console} also requires standard
     * input to be one.
     */
    public static boolean isOutputATerminal() throws IOException, InterruptedException {
        return new ProcessBuilder("/bin/sh", "-c", "test -t 1").inheritIO().start().waitFor() == 0;
    }

    /**
     * Runs a script in {@code /}, without input and with {@link SystemPrograms#ENVIRONMENT}.
     * Returns the beginning of its output, or nothing if it fails or takes too long.
     *
     * @param prefix the command that starts the shell, such as setpriv(1); may be empty
     */
    public static Optional<String> output(List<String> prefix, String script, String... arguments)
            throws IOException, InterruptedException {
        return output(SCRIPT_LIMIT, MAX_OUTPUT_BYTES, prefix, script, arguments);
    }

    /**
     * Like {@link #output(List, String, String...)}, with other limits. A script that has much more
     * to print runs out of time.
     */
    public static Optional<String> output(
            Duration limit, int maxBytes, List<String> prefix, String script, String... arguments)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(prefix);
        command.addAll(List.of("/bin/sh", "-c", script, "sh"));
        command.addAll(List.of(arguments));
        ProcessBuilder builder =
                new ProcessBuilder(command)
                        .directory(Path.of("/").toFile())
                        .redirectError(Redirect.DISCARD);
        builder.environment().clear();
        builder.environment().putAll(SystemPrograms.ENVIRONMENT);
        Process process = builder.start();
        FutureTask<byte[]> output =
                new FutureTask<>(() -> process.getInputStream().readNBytes(maxBytes));
        Thread.startVirtualThread(output);
        try {
            process.getOutputStream().close();
            return process.waitFor(limit) && process.exitValue() == 0
                    ? Optional.of(
                            new String(
                                    output.get(limit.toMillis(), TimeUnit.MILLISECONDS),
                                    StandardCharsets.UTF_8))
                    : Optional.empty();
        } catch (ExecutionException | TimeoutException unread) {
            return Optional.empty();
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }
}
