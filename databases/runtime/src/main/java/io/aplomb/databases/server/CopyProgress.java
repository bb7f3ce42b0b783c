package io.aplomb.databases.server;

import io.aplomb.base.text.Amounts;
import io.aplomb.host.account.SystemAccount;
import io.aplomb.host.time.Loop;
import io.aplomb.host.time.SystemClock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A thread that reports the size and the growth of a directory into which data is cloned. */
public final class CopyProgress implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(1);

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
        return watch(work, directory, 0, progress);
    }

    /**
     * Starts to report the time left too, from an estimate of the final size; 0 if there is none.
     */
    public static CopyProgress watch(
            String work, Path directory, long totalBytes, Consumer<String> progress) {
        progress.accept(work);
        long startMs = SystemClock.nowMs();
        Loop.Task report =
                () ->
                        size(directory)
                                .ifPresent(
                                        bytes ->
                                                progress.accept(
                                                        describe(
                                                                work, bytes, totalBytes, startMs)));
        Loop loop =
                new Loop("db-clone-progress", report, INTERVAL::toMillis).startingAfter(INTERVAL);
        loop.start();
        return new CopyProgress(loop);
    }

    private static String describe(String work, long bytes, long totalBytes, long startMs) {
        return work + ": " + Amounts.progress(bytes, totalBytes, SystemClock.nowMs() - startMs);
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
