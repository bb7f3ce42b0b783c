package io.aplomb.platform.history;

import io.aplomb.host.file.AtomicFile;
import io.aplomb.platform.usage.Steps;
import io.aplomb.platform.usage.Usage;
import io.aplomb.platform.usage.UsageCodec;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * This machine's copy of the history of all machines. Thread-safe.
 *
 * <p>A file is named {@code DAY.MACHINE.START}, where START is the time at which its daemon began.
 * Only that daemon adds records to it, so each copy is a prefix of the original, and the longer of
 * two copies is right, also after a power failure or the replacement of a machine. The file {@code
 * DAY.SIZE.hours} has the summaries of a day whose files have that total size.
 */
final class HistoryFiles {
    /** The size of a part of a file in one response. */
    private static final int PIECE_BYTES = 1 << 20;

    private static final long DAY_MS = Duration.ofDays(1).toMillis();
    private static final String HOURS = ".hours";
    private static final Pattern MINUTES =
            Pattern.compile("\\d{4}-\\d\\d-\\d\\d\\.[\\w.-]+\\.\\d+");

    /** The files take at most one in so many bytes of their file system, beyond today's. */
    private static final int DISK_SHARE = 50;

    private final Path directory;
    private final long startMs;

    HistoryFiles(Path directory, long startMs) {
        this.directory = directory;
        this.startMs = startMs;
    }

    private static String day(long timeMs) {
        return LocalDate.ofEpochDay(Math.floorDiv(timeMs, DAY_MS)).toString();
    }

    private static String day(String name) {
        return name.split("\\.", 2)[0];
    }

    /** Adds a record of this machine. */
    synchronized void add(String machine, Usage usage) throws IOException {
        String name =
                "%s.%s.%d"
                        .formatted(
                                day(usage.startMs()), machine.replaceAll("[^\\w.-]", "_"), startMs);
        append(name, size(name), UsageCodec.encode(usage));
    }

    /** Adds to a file that has a size, or leaves it as it is. */
    synchronized void append(String name, long offset, byte[] bytes) throws IOException {
        if (size(name) != offset) {
            return;
        }
        try (RandomAccessFile file = new RandomAccessFile(path(name).toFile(), "rw")) {
            try {
                file.seek(offset);
                file.write(bytes);
            } catch (IOException full) {
                file.setLength(offset);
                throw full;
            }
        }
    }

    private Path path(String name) throws IOException {
        if (!MINUTES.matcher(name).matches()) {
            throw new IOException("the history has no file " + name);
        }
        return directory.resolve(name);
    }

    long size(String name) throws IOException {
        return path(name).toFile().length();
    }

    /** Returns the sizes of the files of minutes, by their names. */
    synchronized SortedMap<String, Long> sizes() throws IOException {
        SortedMap<String, Long> sizes = new TreeMap<>();
        for (String name : names()) {
            if (MINUTES.matcher(name).matches()) {
                sizes.put(name, size(name));
            }
        }
        return sizes;
    }

    private List<String> names() {
        return List.of(Objects.requireNonNullElse(directory.toFile().list(), new String[0]));
    }

    /** Returns the next piece of a file. */
    synchronized byte[] read(String name, long offset) throws IOException {
        try (InputStream in = Files.newInputStream(path(name))) {
            in.skipNBytes(offset);
            return in.readNBytes(PIECE_BYTES);
        }
    }

    /** Reads the records of the days of a period. */
    void read(Steps steps, Consumer<Usage> records) throws IOException {
        for (Map.Entry<String, Map<String, Long>> day : byDay(sizes()).entrySet()) {
            if (day.getKey().compareTo(day(steps.fromMs())) < 0
                    || day.getKey().compareTo(day(steps.toMs())) > 0) {
                continue;
            }
            Path hours = hours(day.getKey(), day.getValue());
            // Reading the minutes gives the same report, but takes longer.
            boolean isSummarized = steps.hasWholeHours() && Files.exists(hours);
            decode(
                    isSummarized
                            ? Set.of(String.valueOf(hours.getFileName()))
                            : day.getValue().keySet(),
                    records);
        }
    }

    private static SortedMap<String, Map<String, Long>> byDay(Map<String, Long> sizes) {
        SortedMap<String, Map<String, Long>> days = new TreeMap<>();
        sizes.forEach((name, size) ->
                days.computeIfAbsent(day(name), _ -> new TreeMap<>()).put(name, size));
        return days;
    }

    private static long total(Map<String, Long> sizes) {
        return sizes.values().stream().mapToLong(Long::longValue).sum();
    }

    private Path hours(String day, Map<String, Long> sizes) {
        return directory.resolve(day + "." + total(sizes) + HOURS);
    }

    private void decode(Set<String> names, Consumer<Usage> records) throws IOException {
        for (String name : names) {
            try (InputStream in =
                    new BufferedInputStream(Files.newInputStream(directory.resolve(name)))) {
                UsageCodec.decode(in, records);
            } catch (NoSuchFileException _) {
                // It has expired.
            }
        }
    }

    /** Returns those of some files that are new enough, and that fit into the share of the disk. */
    Set<String> worthKeeping(Map<String, Long> sizes, long nowMs) {
        long leftBytes = directory.toFile().getTotalSpace() / DISK_SHARE;
        Set<String> kept = new LinkedHashSet<>();
        for (Map.Entry<String, Map<String, Long>> day : byDay(sizes).reversed().entrySet()) {
            leftBytes -= total(day.getValue());
            if (day.getKey().compareTo(day(nowMs - Steps.KEPT.toMillis())) >= 0
                    && (leftBytes >= 0 || day.getKey().equals(day(nowMs)))) {
                kept.addAll(day.getValue().keySet());
            }
        }
        return kept;
    }

    /** Deletes the old files, and summarizes the days that have ended. For one thread. */
    void tidy(long nowMs) throws IOException {
        Map<String, Long> sizes = sizes();
        Set<String> obsolete = new HashSet<>(sizes.keySet());
        names().stream().filter(name -> name.endsWith(HOURS)).forEach(obsolete::add);
        sizes.keySet().retainAll(worthKeeping(sizes, nowMs));
        obsolete.removeAll(sizes.keySet());
        Map<String, Map<String, Long>> ended = byDay(sizes).headMap(day(nowMs));
        ended.forEach((day, own) -> obsolete.remove(String.valueOf(hours(day, own).getFileName())));
        for (String name : obsolete) {
            Files.deleteIfExists(directory.resolve(name));
        }
        for (Map.Entry<String, Map<String, Long>> day : ended.entrySet()) {
            Path file = hours(day.getKey(), day.getValue());
            if (!Files.exists(file)) {
                Usage.Hours hours = new Usage.Hours();
                decode(day.getValue().keySet(), hours);
                ByteArrayOutputStream bytes = new ByteArrayOutputStream();
                hours.all().forEach(each -> bytes.writeBytes(UsageCodec.encode(each)));
                AtomicFile.write(file, bytes.toByteArray(), AtomicFile.Mode.PRIVATE);
            }
        }
    }
}
