package io.aplomb.databases.server;

import java.io.IOException;
import java.time.Duration;

/**
 * The pauses and the deadline of a loop that waits for the server. The pauses are short at first,
 * because most waits are part of a failover. Not thread-safe.
 */
public final class Poll {
    private static final long MIN_PAUSE_MS = 4;
    private static final long MAX_PAUSE_MS = 200;

    /** A pause is the elapsed time divided by this number. */
    private static final int PAUSE_DIVISOR = 20;

    private final long startNs = System.nanoTime();
    private final Duration limit;

    /** Starts a wait that may last for the limit. */
    public Poll(Duration limit) {
        this.limit = limit;
    }

    /** Returns the time since the wait began. */
    public Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - startNs);
    }

    /** Pauses, or returns false if the deadline has passed. */
    public boolean pause() throws InterruptedException {
        if (elapsed().compareTo(limit) >= 0) {
            return false;
        }
        Thread.sleep(Math.clamp(elapsed().toMillis() / PAUSE_DIVISOR, MIN_PAUSE_MS, MAX_PAUSE_MS));
        return true;
    }

    /** Pauses, or throws an exception with the message if the deadline has passed. */
    public void pauseOrFail(String message) throws IOException, InterruptedException {
        if (!pause()) {
            throw new IOException(message);
        }
    }
}
