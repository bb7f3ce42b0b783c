package io.aplomb.cluster.watchdog;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/** What a guard had to tell when its daemon was gone: the next daemon reads it. */
public final class GuardDiary {
    private final Path file;

    /** One that is kept in a file, which need not be there. */
    public GuardDiary(Path file) {
        this.file = file;
    }

    /**
     * A report, and when it was made.
     *
     * @param atMs in milliseconds since 1970
     */
    public record Entry(long atMs, GuardReport report) {}

    Path file() {
        return file;
    }

    /** Adds a report as the daemon would have read it. */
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
        } catch (IOException nobodyToTell) {
            // what the guard is there for goes on
        }
    }

    /**
     * Reads what there is, and forgets it.
     *
     * @throws IOException where it cannot be read
     */
    public List<Entry> take() throws IOException {
        List<String> lines;
        try {
            lines = Files.readAllLines(file, StandardCharsets.ISO_8859_1);
        } catch (NoSuchFileException nothingToTell) {
            return List.of();
        }
        Files.delete(file);
        List<Entry> entries = new ArrayList<>();
        for (String line : lines) {
            String[] parts = line.split(" ", 2);
            try {
                entries.add(new Entry(Long.parseLong(parts[0]), ReportText.read(parts[1])));
            } catch (IllegalArgumentException | ArrayIndexOutOfBoundsException torn) {
                // power was lost while it was written
            }
        }
        return entries;
    }
}
