package io.aplomb.platform.apply;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/** The author, the output and the clock of a running command, and its ways to wait. */
public interface CommandSession {
    /** The time after which a wait is reported. */
    Duration SILENT_WAIT = Duration.ofSeconds(10);

    /** Returns who runs the command, as {@code USER@COMPUTER}, perhaps with {@code :FILE}. */
    String author();

    /** Shows a line to the administrator. */
    void report(String line);

    /** Returns the milliseconds since an arbitrary moment. */
    long nowMs();

    /** Waits for a short time, between two polls. */
    void pause() throws InterruptedException;

    /** A condition that is polled. */
    interface Condition {
        /** Returns why it does not hold, or empty if it does. */
        Optional<String> problem() throws IOException;
    }

    /**
     * Waits for a condition, and returns its last problem if the time runs out. A long wait is
     * reported, at growing intervals.
     */
    default Optional<String> poll(Duration limit, Condition condition)
            throws IOException, InterruptedException {
        return poll(limit, () -> 0, condition);
    }

    /**
     * Like {@link #poll(Duration, Condition)}. The limit counts anew whenever the progress changes.
     */
    default Optional<String> poll(Duration limit, LongSupplier progress, Condition condition)
            throws IOException, InterruptedException {
        long known = progress.getAsLong();
        long endMs = nowMs() + limit.toMillis();
        long startMs = nowMs();
        long reportAfterMs = SILENT_WAIT.toMillis();
        Optional<String> problem = condition.problem();
        while (problem.isPresent() && nowMs() < endMs) {
            if (nowMs() - startMs >= reportAfterMs) {
                report("waiting, because " + problem.get().lines().findFirst().orElse(""));
                reportAfterMs *= 3;
            }
            pause();
            problem = condition.problem();
            if (progress.getAsLong() != known) {
                known = progress.getAsLong();
                endMs = nowMs() + limit.toMillis();
            }
        }
        return problem;
    }

    /** Waits for a condition, and fails if the time runs out. */
    default void await(Duration limit, Condition condition)
            throws IOException, InterruptedException {
        Optional<String> problem = poll(limit, condition);
        if (problem.isPresent()) {
            throw new IOException("after %d s, %s".formatted(limit.toSeconds(), problem.get()));
        }
    }
}
