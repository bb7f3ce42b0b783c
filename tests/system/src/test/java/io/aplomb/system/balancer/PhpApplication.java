package io.aplomb.system.balancer;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.RequiredTool;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * Test fixture that runs {@code php-fpm} with a few workers on a unix socket, in the directory of
 * its scripts.
 */
final class PhpApplication implements Closeable {

    private static final int LIMIT_S = 60;
    private static final int PROBE_MS = 20;
    private static final Path PROGRAMS = Path.of("/usr/sbin");

    private final Process process;
    private final Path directory;

    private PhpApplication(Process process, Path directory) {
        this.process = process;
        this.directory = directory;
    }

    static PhpApplication start(Path directory) throws IOException, InterruptedException {
        String user = System.getProperty("user.name");
        Path configuration = directory.resolve("php-fpm.conf");
        Path log = directory.resolve("php-fpm.log");
        Files.writeString(
                configuration,
                """
                [global]
                error_log = %s
                daemonize = no
                [www]
                user = %s
                listen = %s
                pm = static
                pm.max_children = 8
                ping.path = /ping
                """
                        .formatted(log, user, directory.resolve("php.sock")));
        PhpApplication application =
                new PhpApplication(
                        new ProcessBuilder(
                                        program().toString(),
                                        "--no-php-ini",
                                        "--allow-to-run-as-root",
                                        "--fpm-config",
                                        configuration.toString())
                                .redirectErrorStream(true)
                                .redirectOutput(directory.resolve("php-fpm.out").toFile())
                                .start(),
                        directory);
        try {
            application.awaitSocket();
        } catch (AssertionError | IOException | InterruptedException failure) {
            application.close();
            throw failure;
        }
        return application;
    }

    /** Finds the executable, whose name includes the version on most distributions. */
    private static Path program() throws IOException {
        try (Stream<Path> programs = Files.list(PROGRAMS)) {
            return programs.filter(path -> path.getFileName().toString().startsWith("php-fpm"))
                    .findFirst()
                    .orElseGet(() -> RequiredTool.path("php-fpm"));
        }
    }

    private void awaitSocket() throws IOException, InterruptedException {
        long deadlineNs = System.nanoTime() + SECONDS.toNanos(LIMIT_S);
        while (!Files.exists(socket())) {
            assertThat(process.isAlive() && System.nanoTime() < deadlineNs)
                    .as(Files.readString(directory.resolve("php-fpm.out")))
                    .isTrue();
            // Pause, returning early only if the process exits.
            process.waitFor(PROBE_MS, MILLISECONDS);
        }
    }

    Path socket() {
        return directory.resolve("php.sock");
    }

    @Override
    public void close() {
        // Its workers exit with it only on a graceful stop.
        process.destroy();
        process.onExit().orTimeout(LIMIT_S, SECONDS).join();
    }
}
