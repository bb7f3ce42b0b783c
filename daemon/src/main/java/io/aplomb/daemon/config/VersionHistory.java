package io.aplomb.daemon.config;

import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The versions of one document. Each is a file with an {@link HistoryEntry} as JSON on its first
 * line, followed by the document's content. An unconfirmed change is kept in the file {@code
 * pending}, which is renamed to a version on confirmation. Not thread-safe.
 */
final class VersionHistory {

    /** Enough to look back on; about a megabyte at ten kilobytes each. */
    static final int MAX_VERSIONS = 100;

    /** Large documents keep fewer versions. */
    static final long MAX_BYTES = 10 << 20;

    /** The active version and one to roll back to. */
    private static final int MIN_VERSIONS = 2;

    private static final String SUFFIX = ".version";
    private static final String PENDING = "pending";
    private static final Pattern NAME = Pattern.compile("([0-9]{1,9})\\" + SUFFIX);
    private static final Gson GSON = new Gson();

    private final Path directory;
    private final AtomicFileOperations disk;

    /**
     * @param directory the document's history directory
     */
    VersionHistory(Path directory, AtomicFileOperations disk) {
        this.directory = directory;
        this.disk = disk;
    }

    /** Returns all entries, newest first. */
    List<HistoryEntry> entries() throws IOException {
        List<HistoryEntry> entries = new ArrayList<>();
        for (int number : numbers()) {
            entries.add(entry(file(number)));
        }
        return entries;
    }

    Optional<HistoryEntry> newest() throws IOException {
        List<Integer> numbers = numbers();
        return numbers.isEmpty() ? Optional.empty() : Optional.of(entry(file(numbers.getFirst())));
    }

    /**
     * Returns the content of a version.
     *
     * @throws IOException with a message for the operator, if the version does not exist
     */
    byte[] content(int number) throws IOException {
        try {
            return content(file(number));
        } catch (NoSuchFileException absent) {
            List<Integer> numbers = numbers();
            throw new IOException(
                    numbers.isEmpty()
                            ? "there is no version yet"
                            : "there is no version %d; there are %d to %d"
                                    .formatted(number, numbers.getLast(), numbers.getFirst()),
                    absent);
        }
    }

    /** Adds a version and prunes old ones. */
    void add(HistoryEntry entry, byte[] content) throws IOException {
        disk.write(file(entry.number()), joined(entry, content));
        prune();
    }

    /** Returns the change that awaits confirmation. */
    Optional<HistoryEntry> pending() throws IOException {
        Path file = directory.resolve(PENDING);
        return Files.exists(file) ? Optional.of(entry(file)) : Optional.empty();
    }

    byte[] pendingContent() throws IOException {
        return content(directory.resolve(PENDING));
    }

    void prepare(HistoryEntry entry, byte[] content) throws IOException {
        disk.write(directory.resolve(PENDING), joined(entry, content));
    }

    /** Turns the pending change into a version. */
    void confirm(HistoryEntry pending) throws IOException {
        disk.rename(directory.resolve(PENDING), file(pending.number()));
        prune();
    }

    void discardPending() throws IOException {
        disk.delete(directory.resolve(PENDING));
    }

    private void prune() throws IOException {
        int count = 0;
        long bytes = 0;
        for (int number : numbers()) {
            count++;
            bytes += Files.size(file(number));
            if (count > MIN_VERSIONS && (count > MAX_VERSIONS || bytes > MAX_BYTES)) {
                disk.delete(file(number));
            }
        }
    }

    private Path file(int number) {
        return directory.resolve(number + SUFFIX);
    }

    /** Returns all version numbers, newest first. */
    private List<Integer> numbers() throws IOException {
        List<Integer> numbers = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                Matcher name = NAME.matcher(String.valueOf(file.getFileName()));
                if (name.matches()) {
                    numbers.add(Integer.valueOf(name.group(1)));
                }
            }
        }
        numbers.sort(Comparator.reverseOrder());
        return numbers;
    }

    private static byte[] joined(HistoryEntry entry, byte[] content) {
        byte[] head = (GSON.toJson(entry) + "\n").getBytes(StandardCharsets.UTF_8);
        byte[] all = Arrays.copyOf(head, head.length + content.length);
        System.arraycopy(content, 0, all, head.length, content.length);
        return all;
    }

    private static HistoryEntry entry(Path file) throws IOException {
        // Only the first line is known to be text; arbitrary bytes follow.
        try (BufferedReader reader = Files.newBufferedReader(file, StandardCharsets.ISO_8859_1)) {
            String line = String.valueOf(reader.readLine());
            return GSON.fromJson(
                    new String(line.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8),
                    HistoryEntry.class);
        } catch (JsonParseException damaged) {
            throw new IOException(file + " is damaged: " + damaged.getMessage(), damaged);
        }
    }

    private static byte[] content(Path file) throws IOException {
        byte[] all = Files.readAllBytes(file);
        int end = 0;
        while (end < all.length && all[end] != '\n') {
            end++;
        }
        return Arrays.copyOfRange(all, Math.min(end + 1, all.length), all.length);
    }
}
