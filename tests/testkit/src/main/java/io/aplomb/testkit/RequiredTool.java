package io.aplomb.testkit;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;

/**
 * Locates external programs that tests need, such as {@code haproxy} and {@code varnishtest}.
 *
 * <p>A missing program skips the test on a developer's machine. In CI ({@code CI=true}), where
 * {@code .ci/setup} installs them all, it fails the test, so that no check is skipped silently.
 */
public final class RequiredTool {
    private RequiredTool() {}

    /**
     * Returns the path of a program on PATH or in the system directories.
     *
     * @throws TestAbortedException if it is missing, which JUnit reports as skipped
     * @throws AssertionError if it is missing in CI
     */
    public static Path path(String program) {
        return path(program, System.getenv());
    }

    static Path path(String program, Map<String, String> environment) {
        // Servers are in sbin, which is often not on an ordinary user's PATH.
        String directories =
                environment.getOrDefault("PATH", "") + ":/usr/local/sbin:/usr/sbin:/sbin";
        for (String directory : directories.split(":")) {
            Path file = Path.of(directory, program);
            if (!directory.isEmpty() && Files.isRegularFile(file) && Files.isExecutable(file)) {
                return file;
            }
        }
        return missing(
                program + " is not installed; .ci/setup installs what the tests use", environment);
    }

    /**
     * Returns a program that another module's build produces.
     *
     * @throws TestAbortedException if it is missing, which JUnit reports as skipped
     * @throws AssertionError if it is missing in CI
     */
    public static Path built(Path program) {
        return Files.isExecutable(program)
                ? program
                : missing(program + " is not there; ./mvnw verify makes it", System.getenv());
    }

    /**
     * Returns a file or directory of a package that has no program.
     *
     * @throws TestAbortedException if it is missing, which JUnit reports as skipped
     * @throws AssertionError if it is missing in CI
     */
    public static Path installed(Path path) {
        return Files.exists(path)
                ? path
                : missing(path + " is missing; .ci/setup installs it", System.getenv());
    }

    /** Returns a program that {@code .ci/setup} unpacks without installing it. */
    static Path unpacked(Path program) {
        return Files.isExecutable(program)
                ? program
                : missing(program + " is missing; .ci/setup unpacks it", System.getenv());
    }

    private static Path missing(String reason, Map<String, String> environment) {
        if (Boolean.parseBoolean(environment.get("CI"))) {
            throw new AssertionError(reason);
        }
        return Assumptions.abort(reason);
    }
}
