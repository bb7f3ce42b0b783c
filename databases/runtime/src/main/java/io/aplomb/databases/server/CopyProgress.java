package io.aplomb.databases.server;

import io.aplomb.host.account.SystemAccount;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A thread that reports the size and the growth of a directory into which data is cloned. */
public final class CopyProgress implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final double MIB = 1 << 20;

    private final Thread thread;

    private CopyProgress(Thread thread) {
        this.thread = thread;
    }

    /** Starts to report, once a second. */
    public static CopyProgress watch(Path directory, Consumer<String> progress) {
        progress.accept("cloning");
        return new CopyProgress(Thread.ofVirtual().start(() -> report(directory, progress)));
    }

    private static void report(Path directory, Consumer<String> progress) {
        long startNs = System.nanoTime();
        try {
            while (true) {
                Thread.sleep(INTERVAL);
                double seconds = (System.nanoTime() - startNs) / 1e9;
                size(directory)
                        .ifPresent(
                                bytes ->
                                        progress.accept(
                                                String.format(
                                                        Locale.ROOT,
                                                        "cloning: %.0f MiB at %.1f MiB/s",
                                                        bytes / MIB,
                                                        bytes / MIB / seconds)));
            }
        } catch (InterruptedException _) {
            // The copy has ended.
        }
    }

    private static OptionalLong size(Path directory) {
        try {
            return SystemAccount.controlling(directory)
                    .call(
                            () -> {
                                try (Stream<Path> files = Files.walk(directory)) {
                                    return OptionalLong.of(
                                            files.mapToLong(each -> each.toFile().length()).sum());
                                }
                            });
        } catch (IOException | UncheckedIOException _) {
            return OptionalLong.empty();
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
