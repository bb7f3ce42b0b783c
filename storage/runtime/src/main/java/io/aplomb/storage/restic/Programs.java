package io.aplomb.storage.restic;

import io.aplomb.host.account.SystemAccount;
import io.aplomb.host.process.ProcessRunner;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Short ways to run the programs that backups use. */
public final class Programs {
    /** The limit of work that depends on the amount of data. */
    static final Duration LONG_LIMIT = Duration.ofDays(7);

    /** The environment of all programs. Their messages are parsed, so they must be in English. */
    static final Map<String, String> ENVIRONMENT =
            Map.of(
                    "PATH",
                    "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
                    "LC_ALL",
                    "C.UTF-8");

    private static final int MAX_OUTPUT_BYTES = 1 << 16;
    private static final int ERROR_LINES = 3;
    private static final int MAX_ERROR_CHARS = 500;

    private Programs() {}

    /** Returns the path of a program, or fails with the name of its Debian package. */
    public static String find(String program, String debianPackage) throws IOException {
        return ProcessRunner.find(program, Objects.requireNonNull(ENVIRONMENT.get("PATH")))
                .orElseThrow(
                        () ->
                                new IOException(
                                        "%s is not installed; install the package %s"
                                                .formatted(program, debianPackage)))
                .toString();
    }

    /** Runs a program, and returns its output. */
    public static String run(String... command) throws IOException, InterruptedException {
        return run(List.of(), command);
    }

    /** Runs a program with the permissions of an account, and returns its output. */
    public static String runAs(SystemAccount account, String... command)
            throws IOException, InterruptedException {
        return run(account.commandPrefix(), command);
    }

    /** Runs a program through another, such as env(1), and returns its output. */
    static String run(List<String> prefix, String... command)
            throws IOException, InterruptedException {
        ProcessRunner.Result result =
                new ProcessRunner(Stream.concat(prefix.stream(), Stream.of(command)).toList())
                        .environment(ENVIRONMENT)
                        .directory("/")
                        .capture(MAX_OUTPUT_BYTES)
                        .run(LONG_LIMIT.toSeconds(), TimeUnit.SECONDS);
        if (result.status() != 0) {
            throw failure(command[0], result.status(), result.errors());
        }
        return result.output();
    }

    /** Returns an exception with the last lines of a program's errors, without stack traces. */
    static IOException failure(String program, int status, String errors) {
        List<String> lines =
                errors.lines()
                        .filter(
                                line ->
                                        !line.isBlank()
                                                && !line.matches("\\t.*|[\\w./]+\\.[\\w.()*]+"))
                        .map(String::strip)
                        .toList();
        String last =
                String.join(
                        "; ", lines.subList(Math.max(0, lines.size() - ERROR_LINES), lines.size()));
        return new IOException(
                status == ProcessRunner.Result.TIMED_OUT
                        ? program + " has timed out"
                        : "%s has failed with status %d: %s"
                                .formatted(
                                        program,
                                        status,
                                        last.substring(
                                                0, Math.min(last.length(), MAX_ERROR_CHARS))));
    }
}
