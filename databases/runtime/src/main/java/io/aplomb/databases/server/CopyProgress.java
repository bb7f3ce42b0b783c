package io.aplomb.databases.server;

import io.aplomb.host.account.SystemAccount;
import io.aplomb.host.time.Loop;
import io.aplomb.host.time.SystemClock;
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

    private final Loop loop;

    private CopyProgress(Loop loop) {
        this.loop = loop;
    }

    /** Starts to report, once a second. */
    public static CopyProgress watch(Path directory, Consumer<String> progress) {
        return watch("cloning", directory, progress);
    }

    /** Starts to report other work that fills a directory. */
    public static CopyProgress watch(String work, Path directory, Consumer<String> progress) {
        progress.accept(work);
        long startMs = SystemClock.nowMs();
        Loop.Task report =
                () ->
                        size(directory)
                                .ifPresent(
                                        bytes ->
                                                progress.accept(
                                                        describe(work, bytes / MIB, startMs)));
        Loop loop =
                new Loop("db-clone-progress", report, INTERVAL::toMillis).startingAfter(INTERVAL);
        loop.start();
        return new CopyProgress(loop);
    }

    private static String describe(String work, double sizeMib, long startMs) {
        double seconds = (SystemClock.nowMs() - startMs) / 1e3;
        return String.format(
                Locale.ROOT, "%s: %.0f MiB at %.1f MiB/s", work, sizeMib, sizeMib / seconds);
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
        loop.stop();
    }
}
