package io.aplomb.databases.server;

import io.aplomb.host.time.SystemClock;
import java.util.function.LongSupplier;

/**
 * The progress of a server that cannot be asked for it, measured by what its processes write. Not
 * thread-safe.
 */
public final class WriteProgress {
    /** A server that is stuck still writes messages and heartbeats, but much less than this. */
    private static final long STEP_BYTES = 16 << 20;

    /** Most work ends sooner, and is not delayed by a measurement. */
    private static final long INTERVAL_MS = 500;

    private final String work;
    private final LongSupplier writtenBytes;
    private long measuredMs = SystemClock.nowMs();
    private long firstBytes = -1;
    private long shownBytes;

    WriteProgress(String work, LongSupplier writtenBytes) {
        this.work = work;
        this.writtenBytes = writtenBytes;
    }

    /** Returns a description, which changes only when the server has advanced. */
    public String text() {
        if (SystemClock.nowMs() - measuredMs >= INTERVAL_MS) {
            long bytes = writtenBytes.getAsLong();
            measuredMs = SystemClock.nowMs();
            if (firstBytes < 0) {
                firstBytes = bytes;
            } else if (bytes - firstBytes - shownBytes >= STEP_BYTES) {
                shownBytes = bytes - firstBytes;
            }
        }
        return shownBytes == 0 ? work : "%s: %d MiB written".formatted(work, shownBytes >> 20);
    }
}
