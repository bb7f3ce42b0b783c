package io.aplomb.cluster.cli;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;

/**
 * Retries a connection to a daemon that may have been started a moment ago. Without systemd, a
 * script cannot easily detect when a daemon is ready.
 */
public final class StartingDaemon {
    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final Duration INTERVAL = Duration.ofMillis(200);

    /** An attempt to use the daemon. */
    public interface Attempt<T> {
        T run() throws IOException;
    }

    private StartingDaemon() {}

    /**
     * Repeats an attempt for up to 10 s while nothing listens, and returns its result.
     *
     * @param notListening the failure that shows that the attempt had no effect
     * @param announce runs once, before the first wait
     * @throws IOException the failure of the last attempt
     */
    public static <T> T retry(
            Class<? extends IOException> notListening, Runnable announce, Attempt<T> attempt)
            throws IOException {
        long deadlineNs = System.nanoTime() + LIMIT.toNanos();
        for (boolean first = true; ; first = false) {
            try {
                return attempt.run();
            } catch (IOException failed) {
                if (!notListening.isInstance(failed) || System.nanoTime() - deadlineNs > 0) {
                    throw failed;
                }
            }
            if (first) {
                announce.run();
            }
            try {
                Thread.sleep(INTERVAL);
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted while waiting for the daemon");
            }
        }
    }
}
