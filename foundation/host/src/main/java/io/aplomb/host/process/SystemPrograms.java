package io.aplomb.host.process;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The search path and the environment of the operating system's programs. Neither depends on this
 * process's own environment. Thread-safe.
 */
public final class SystemPrograms {
    /** The directories of the distribution's packages. */
    public static final String PACKAGE_PATH = "/usr/sbin:/usr/bin:/sbin:/bin";

    /** The usual search path of root, which also has the programs that were installed by hand. */
    public static final String SEARCH_PATH = "/usr/local/sbin:/usr/local/bin:" + PACKAGE_PATH;

    /** The complete environment. Messages are parsed, so they must be in English. */
    public static final Map<String, String> ENVIRONMENT =
            Map.of("PATH", SEARCH_PATH, "LC_ALL", "C.UTF-8");

    /** The limit of work that depends on the amount of data. */
    public static final Duration LONG_LIMIT = Duration.ofDays(7);

    private static final int MAX_OUTPUT_BYTES = 1 << 16;
    private static final int ERROR_LINES = 3;

    /** A message may become part of the cluster's state. */
    private static final int MAX_ERROR_CHARS = 500;

    private SystemPrograms() {}

    /** Returns the file of a program, or fails with the name of its Debian package. */
    public static Path find(String program, String debianPackage) throws IOException {
        return ProcessRunner.find(program, SEARCH_PATH)
                .orElseThrow(() -> new IOException(notInstalled(program, debianPackage)));
    }

    /** Returns the message for a program that is not installed. */
    public static String notInstalled(String program, String debianPackage) {
        return "%s is not installed; install the package %s".formatted(program, debianPackage);
    }

    /** Returns a runner with only {@link #ENVIRONMENT}, and with {@code /} as working directory. */
    public static ProcessRunner runner(List<String> command) {
        return new ProcessRunner(command).environment(ENVIRONMENT).directory("/");
    }

    /** Runs a program within {@link #LONG_LIMIT}; see {@link #output}. */
    public static String run(String... command) throws IOException, InterruptedException {
        return run(List.of(), command);
    }

    /** Like {@link #run(String...)}, through another program such as setpriv(1). */
    public static String run(List<String> prefix, String... command)
            throws IOException, InterruptedException {
        List<String> line = Stream.concat(prefix.stream(), Stream.of(command)).toList();
        return output(command[0], runner(line).capture(MAX_OUTPUT_BYTES), LONG_LIMIT);
    }

    /**
     * Runs a program whose output is captured, and returns its standard output.
     *
     * @param program its name in a message
     * @throws IOException with its last errors, if it fails or exceeds the limit
     */
    public static String output(String program, ProcessRunner runner, Duration limit)
            throws IOException, InterruptedException {
        ProcessRunner.Result result = runner.run(limit.toMillis(), TimeUnit.MILLISECONDS);
        if (result.status() != 0) {
            throw failure(program, result.status(), result.errors());
        }
        return result.output();
    }

    /**
     * Returns an exception with the last lines of a program's errors.
     *
     * @param status see {@link ProcessRunner.Result#status}
     */
    public static IOException failure(String program, int status, String errors) {
        if (status == ProcessRunner.Result.TIMED_OUT) {
            return new IOException(program + " has timed out");
        }
        List<String> lines =
                errors.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
        String last =
                String.join(
                        "; ", lines.subList(Math.max(0, lines.size() - ERROR_LINES), lines.size()));
        return new IOException(
                "%s has failed with status %d: %s"
                        .formatted(
                                program,
                                status,
                                last.substring(0, Math.min(last.length(), MAX_ERROR_CHARS))));
    }
}
