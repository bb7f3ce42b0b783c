package io.aplomb.cluster.node;

import io.aplomb.cluster.model.SafetySettings;
import io.aplomb.host.file.AtomicFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Persists the maximum duration of the lease grants that this node has issued, in the file {@code
 * lease} in the state directory. The file exists only while the duration exceeds the default. A
 * restarted process does not know which grants its predecessor issued, but learns from the file how
 * long they can last.
 *
 * <p>Not thread-safe, except for {@link #longestMs}.
 */
final class LeaseFile {
    private static final Logger LOG = LoggerFactory.getLogger(LeaseFile.class);
    private static final int DEFAULT_MS = SafetySettings.DEFAULT.leaseMs();

    private final Path file;

    /** The duration recorded on disk, which bounds every grant that this process has issued. */
    private volatile int persistedMs;

    private int usedMs;
    private long sinceNs;

    /**
     * Reads the file.
     *
     * @param state the node's state directory
     * @param nowNs the start time of the process
     */
    LeaseFile(Path state, long nowNs) {
        this.file = state.resolve("lease");
        this.persistedMs = read(file);
        this.usedMs = persistedMs;
        this.sinceNs = nowNs;
    }

    private static int read(Path file) {
        try {
            return Files.exists(file)
                    ? Math.max(DEFAULT_MS, Integer.parseInt(Files.readString(file).strip()))
                    : DEFAULT_MS;
        } catch (IOException | NumberFormatException damaged) {
            LOG.warn(
                    "{} is unreadable, assuming the maximum lease duration: {}",
                    file,
                    damaged.toString());
            return SafetySettings.MAX_LEASE_MS;
        }
    }

    /** Returns the longest possible duration of a grant issued by this or an earlier process. */
    int longestMs() {
        return persistedMs;
    }

    /**
     * Sets the duration of future grants.
     *
     * @return the duration that may be used, which is shorter than requested if the file cannot be
     *     written
     */
    int use(int wantedMs, long nowNs) {
        if (wantedMs > persistedMs) {
            try {
                write(wantedMs);
                persistedMs = wantedMs;
            } catch (IOException refused) {
                LOG.error(
                        "the lease duration stays at {} ms: {}", persistedMs, refused.getMessage());
            }
        }
        int allowedMs = Math.min(wantedMs, persistedMs);
        if (allowedMs != usedMs) {
            usedMs = allowedMs;
            sinceNs = nowNs;
        }
        return allowedMs;
    }

    /** Records that the watchdog may still be issuing grants of an earlier duration. */
    void postpone(long nowNs) {
        sinceNs = nowNs;
    }

    /** Lowers the recorded duration once all longer grants have expired. */
    void poll(long nowNs) {
        boolean expired = nowNs - sinceNs > TimeUnit.MILLISECONDS.toNanos(persistedMs);
        if (persistedMs > Math.max(DEFAULT_MS, usedMs) && expired) {
            try {
                write(usedMs);
                persistedMs = Math.max(DEFAULT_MS, usedMs);
            } catch (IOException refused) {
                sinceNs = nowNs;
                LOG.warn("{}: {}", file, refused.getMessage());
            }
        }
    }

    private void write(int ms) throws IOException {
        if (ms <= DEFAULT_MS) {
            AtomicFile.delete(file);
        } else {
            AtomicFile.writeSecret(file, Integer.toString(ms).getBytes(StandardCharsets.US_ASCII));
        }
    }
}
