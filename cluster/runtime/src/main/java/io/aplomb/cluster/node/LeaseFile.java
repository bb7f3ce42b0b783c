package io.aplomb.cluster.node;

import io.aplomb.cluster.controller.LeaseSettings;
import io.aplomb.host.security.SecretFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Persists the maximum duration of the lease grants that this node has issued, in the file {@code lease} in the state directory. The file exists only while the duration exceeds the default. A restarted process does not know which grants its predecessor issued, but learns from the file how long they can last. <p>Not thread-safe. */
final class LeaseFile {
    private static final Logger LOG = LoggerFactory.getLogger(LeaseFile.class);
    private static final int USUAL_MS = LeaseSettings.DEFAULT.leaseMs();

    private final Path file;

    /** The duration recorded on disk, which bounds every grant that this process has issued. */
    private int keptMs;

    private int usedMs;
    private long sinceNs;

    /** Reads the file. @param state the node's state directory @param nowNs the start time of the process */
    LeaseFile(Path state, long nowNs) {
        this.file = state.resolve("lease");
        this.keptMs = read(file);
        this.usedMs = keptMs;
        this.sinceNs = nowNs;
    }

    private static int read(Path file) {
        try {
            return Files.exists(file)
                    ? Math.max(USUAL_MS, Integer.parseInt(Files.readString(file).strip()))
                    : USUAL_MS;
        } catch (IOException | NumberFormatException damaged) {
            LOG.warn("{} is unreadable, assuming the maximum lease duration: {}", file, damaged.toString());
            return LeaseSettings.LONGEST_MS;
        }
    }

    /** Returns the longest possible duration of a grant issued by this or an earlier process. */
    int longestMs() {
        return keptMs;
    }

    /** Sets the duration of future grants. @return the duration that may be used, which is shorter than requested if the file cannot be written */
    int use(int wantedMs, long nowNs) {
        if (wantedMs > keptMs) {
            try {
                write(wantedMs);
                keptMs = wantedMs;
            } catch (IOException refused) {
                LOG.error("the lease duration stays at {} ms: {}", keptMs, refused.getMessage());
            }
        }
        int may = Math.min(wantedMs, keptMs);
        if (may != usedMs) {
            usedMs = may;
            sinceNs = nowNs;
        }
        return may;
    }

    /** Lowers the recorded duration once all longer grants have expired. */
    void look(long nowNs) {
        boolean over = nowNs - sinceNs > TimeUnit.MILLISECONDS.toNanos(keptMs);
        if (keptMs > Math.max(USUAL_MS, usedMs) && over) {
            try {
                write(usedMs);
                keptMs = Math.max(USUAL_MS, usedMs);
            } catch (IOException refused) {
                sinceNs = nowNs;
                LOG.warn("{}: {}", file, refused.getMessage());
            }
        }
    }

    private void write(int ms) throws IOException {
        if (ms <= USUAL_MS) {
            SecretFile.delete(file);
        } else {
            SecretFile.write(file, Integer.toString(ms).getBytes(StandardCharsets.US_ASCII));
        }
    }
}
