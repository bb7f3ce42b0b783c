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
 * The versions of one document: a file each, which has an {@link Entry} as JSON in its first line
 * and then the octets of the document. One more file, {@code pending}, is a change that is not
 * confirmed yet; it gets the name of a version when it is. For one caller at a time.
 */
final class History {

    /** What an administrator looks back at; at some ten kilobytes each this is a megabyte. */
    static final int MAX_VERSIONS = 100;

    /** Big ones are fewer. */
    static final long MAX_BYTES = 10 << 20;

    /** What is in force, and what to return to. */
    private static final int MIN_VERSIONS = 2;

    private static final String ENDING = ".version";
    private static final String PENDING = "pending";
    private static final Pattern NAME = Pattern.compile("([0-9]{1,9})\\" + ENDING);
    private static final Gson GSON = new Gson();

    private final Path folder;
    private final Disk disk;

    /**
     * @param folder the document's own
     */
    History(Path folder, Disk disk) {
        this.folder = folder;
        this.disk = disk;
    }

    /** All, the newest first. */
    List<Entry> entries() throws IOException {
        List<Entry> entries = new ArrayList<>();
        for (int number : numbers()) {
            entries.add(entry(file(number)));
        }
        return entries;
    }

    Optional<Entry> newest() throws IOException {
        List<Integer> numbers = numbers();
        return numbers.isEmpty() ? Optional.empty() : Optional.of(entry(file(numbers.getFirst())));
    }

    /**
     * The octets of a version.
     *
     * @throws IOException for a person, where there is none of that number
     */
    byte[] octets(int number) throws IOException {
        try {
            return octets(file(number));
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

    /** Adds one, and forgets those that are too old. */
    void add(Entry entry, byte[] octets) throws IOException {
        disk.write(file(entry.number()), joined(entry, octets));
        forgetOld();
    }

    /** The change that waits to be confirmed. */
    Optional<Entry> pending() throws IOException {
        Path file = folder.resolve(PENDING);
        return Files.exists(file) ? Optional.of(entry(file)) : Optional.empty();
    }

    byte[] pendingOctets() throws IOException {
        return octets(folder.resolve(PENDING));
    }

    void prepare(Entry entry, byte[] octets) throws IOException {
        disk.write(folder.resolve(PENDING), joined(entry, octets));
    }

    /** From here on the change is a version. */
    void confirm(Entry pending) throws IOException {
        disk.rename(folder.resolve(PENDING), file(pending.number()));
        forgetOld();
    }

    void forgetPending() throws IOException {
        disk.delete(folder.resolve(PENDING));
    }

    private void forgetOld() throws IOException {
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
        return folder.resolve(number + ENDING);
    }

    /** Of all versions, the newest first. */
    private List<Integer> numbers() throws IOException {
        List<Integer> numbers = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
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

    private static byte[] joined(Entry entry, byte[] octets) {
        byte[] head = (GSON.toJson(entry) + "\n").getBytes(StandardCharsets.UTF_8);
        byte[] all = Arrays.copyOf(head, head.length + octets.length);
        System.arraycopy(octets, 0, all, head.length, octets.length);
        return all;
    }

    private static Entry entry(Path file) throws IOException {
        // Octets of any kind follow; the first line alone is sure to be text.
        try (BufferedReader reader = Files.newBufferedReader(file, StandardCharsets.ISO_8859_1)) {
            String line = String.valueOf(reader.readLine());
            return GSON.fromJson(
                    new String(line.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8),
                    Entry.class);
        } catch (JsonParseException damaged) {
            throw new IOException(file + " is damaged: " + damaged.getMessage(), damaged);
        }
    }

    private static byte[] octets(Path file) throws IOException {
        byte[] all = Files.readAllBytes(file);
        int end = 0;
        while (end < all.length && all[end] != '\n') {
            end++;
        }
        return Arrays.copyOfRange(all, Math.min(end + 1, all.length), all.length);
    }
}
