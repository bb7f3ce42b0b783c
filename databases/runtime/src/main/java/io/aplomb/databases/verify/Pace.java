package io.aplomb.databases.verify;

import java.time.Duration;

/** The limit on the rate at which a verification reads. Not thread-safe. */
final class Pace {
    private final long bytesPerSecond;
    private long lastNs = System.nanoTime();

    Pace(long bytesPerSecond) {
        this.bytesPerSecond = bytesPerSecond;
    }

    /** Pauses until the time since the last call suffices for an amount that has been read. */
    void read(long bytes) throws InterruptedException {
        long dueNs = lastNs + (long) (bytes * 1e9 / bytesPerSecond);
        Thread.sleep(Duration.ofNanos(Math.max(0, dueNs - System.nanoTime())));
        lastNs = System.nanoTime();
    }
}
