package io.aplomb.cluster.watchdog;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/**
 * File in which the lease watchdog records its reports while the daemon is gone. The next daemon
 * reads it.
 */
public final class LeaseWatchdogLog {
    private final Path file;

    /** Creates a log backed by a file, which need not exist. */
    public LeaseWatchdogLog(Path file) {
        this.file = file;
    }

    /**
     * A report with its timestamp.
     *
     * @param atMs milliseconds since the epoch
     */
    public record Entry(long atMs, WatchdogReport report) {}

    Path file() {
        return file;
    }

    /** Appends a report in its wire format. */
    void add(String line) {
        String entry = System.currentTimeMillis() + " " + line + "\n";
        try {
            var _ =
                    Files.writeString(
                            file,
                            entry,
                            StandardCharsets.US_ASCII,
                            StandardOpenOption.CREATE,
                            StandardOpenOption.APPEND);
        } catch (IOException ignored) {
            // There is nowhere to report this, and stopping resources must continue.
        }
    }

    /**
     * Reads all entries and deletes the file.
     *
     * @throws IOException if the file cannot be read
     */
    public List<Entry> drain() throws IOException {
        List<String> lines;
        try {
            lines = Files.readAllLines(file, StandardCharsets.ISO_8859_1);
        } catch (NoSuchFileException missing) {
            return List.of();
        }
        Files.delete(file);
        List<Entry> entries = new ArrayList<>();
        for (String line : lines) {
            String[] parts = line.split(" ", 2);
            try {
                entries.add(
                        new Entry(Long.parseLong(parts[0]), WatchdogReportCodec.read(parts[1])));
            } catch (IllegalArgumentException | ArrayIndexOutOfBoundsException truncated) {
                // The line was truncated by a power failure.
            }
        }
        return entries;
    }
}
