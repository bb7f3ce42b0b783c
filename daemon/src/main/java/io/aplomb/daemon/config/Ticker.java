package io.aplomb.daemon.config;

import java.io.InterruptedIOException;
import java.util.concurrent.TimeUnit;

/** A monotonic clock that can be waited for. */
interface Ticker {
    /** The clock of the system. */
    Ticker SYSTEM =
            new Ticker() {
                @Override
                public long nowMs() {
                    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
                }

                @Override
                public void pause(long durationMs) throws InterruptedIOException {
                    try {
                        Thread.sleep(durationMs);
                    } catch (InterruptedException ended) {
                        Thread.currentThread().interrupt();
                        throw new InterruptedIOException("interrupted");
                    }
                }
            };

    long nowMs();

    void pause(long durationMs) throws InterruptedIOException;
}
