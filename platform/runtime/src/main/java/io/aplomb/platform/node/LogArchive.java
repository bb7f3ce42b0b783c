package io.aplomb.platform.node;

import io.aplomb.host.account.SystemAccount;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The older lines of a machine's logs, in compressed files named {@code LOG.FIRST-LAST.gz} after
 * the microseconds of their lines. Thread-safe if only one thread adds to a log.
 *
 * @param directory one that only root can enter
 */
record LogArchive(Path directory) {
    private static final Logger LOG = LoggerFactory.getLogger(LogArchive.class);

    /** The age of the oldest lines. */
    static final Duration KEPT = Duration.ofDays(14);

    /** The lines of a log move to the archive at least this often, so that they can expire. */
    static final long MAX_WAIT_US = TimeUnit.DAYS.toMicros(1);

    /** The archive takes at most one in so many bytes of its file system. */
    private static final int DISK_SHARE = 20;

    private static final Pattern NAME = Pattern.compile("(.+)\\.(\\d{1,18})-(\\d{1,18})\\.gz");

    /** One file. */
    record Segment(Path path, String log, long firstUs, long lastUs) {
        /** Adds its lines, unless it has expired meanwhile or has none that is wanted. */
        void read(String source, NewestLines found) throws IOException {
            if (found.reaches(lastUs) && !found.endsBefore(firstUs) && found.hasTimeFor(lastUs)) {
                read(source, (Sink) found::add);
            }
        }

        /** Passes on its lines of a period, unless it has expired meanwhile. */
        void read(String source, Window window, Sink sink) throws IOException {
            if (lastUs > window.afterUs() && firstUs <= window.untilUs()) {
                read(source, sink.only(line -> window.includes(line.timeUs())));
            }
        }

        private void read(String source, Sink sink) throws IOException {
            try (InputStream file = Files.newInputStream(path);
                    InputStream in = new GZIPInputStream(file)) {
                readLines(in, source, sink);
            } catch (NoSuchFileException _) {
                // It has expired.
            } catch (ZipException damaged) {
                LOG.warn("{} is damaged: {}", path, damaged.getMessage());
            }
        }
    }

    /** The usual level takes three times as long, and saves little on logs. */
    private static final class FastGzip extends GZIPOutputStream {
        FastGzip(OutputStream out) throws IOException {
            super(out, 1 << 13);
            def.setLevel(Deflater.BEST_SPEED);
        }
    }

    /** The work that lists the lines of a new file. */
    interface Lines {
        void forEach(Sink sink) throws IOException;
    }

    /** A receiver of lines. */
    interface Sink {
        void add(LogLine line) throws IOException;

        default Sink only(Predicate<LogLine> wanted) {
            return line -> {
                if (wanted.test(line)) {
                    add(line);
                }
            };
        }
    }

    /**
     * Returns a compressed copy of some lines, which a slow receiver can read while their file is
     * rotated.
     */
    static Lines copy(String source, Lines lines) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (Writer out = new OutputStreamWriter(new FastGzip(bytes), StandardCharsets.UTF_8)) {
            lines.forEach(line -> out.write(line.stored()));
        }
        return sink -> {
            try (InputStream in =
                    new GZIPInputStream(new ByteArrayInputStream(bytes.toByteArray()))) {
                readLines(in, source, sink);
            }
        };
    }

    /** Reads lines in their {@linkplain LogLine#stored stored form}. */
    static void readLines(InputStream in, String source, Sink sink) throws IOException {
        BufferedReader reader =
                new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
        for (String text = reader.readLine(); text != null; text = reader.readLine()) {
            Optional<LogLine> line = LogLine.parse(source, text);
            if (line.isPresent()) {
                sink.add(line.get());
            }
        }
    }

    /** Adds a file, unless there is no line. The file is on the disk when this returns. */
    void add(String log, Lines lines) throws IOException {
        LongSummaryStatistics times = new LongSummaryStatistics();
        add(
                log,
                times,
                bytes -> {
                    Writer out = new OutputStreamWriter(bytes, StandardCharsets.UTF_8);
                    lines.forEach(line -> {
                        times.accept(line.timeUs());
                        out.write(line.stored());
                    });
                    out.flush();
                });
    }

    /** Adds a copy of a file whose lines have the stored form, and these times. */
    void addFile(String log, Path file, LongSummaryStatistics times) throws IOException {
        add(log, times, bytes -> Files.copy(file, bytes));
    }

    private interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    private void add(String log, LongSummaryStatistics times, Content content) throws IOException {
        Files.createDirectories(directory);
        Path partial = directory.resolve(log + ".new");
        try {
            try (FileOutputStream file = new FileOutputStream(partial.toFile());
                    GZIPOutputStream compressed = new FastGzip(file)) {
                content.writeTo(compressed);
                compressed.finish();
                file.getFD().sync();
            }
            if (times.getCount() > 0) {
                String name = "%s.%d-%d.gz".formatted(log, times.getMin(), times.getMax());
                Files.move(partial, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
                expire(times.getMax());
            }
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    /** Returns all files, the newest first. */
    List<Segment> segments() throws IOException {
        List<Segment> all = new ArrayList<>();
        for (Path file :
                Files.isDirectory(directory)
                        ? SystemAccount.current().list(directory)
                        : List.<Path>of()) {
            Matcher name = NAME.matcher(String.valueOf(file.getFileName()));
            if (name.matches()) {
                all.add(
                        new Segment(
                                file,
                                name.group(1),
                                Long.parseLong(name.group(2)),
                                Long.parseLong(name.group(3))));
            }
        }
        all.sort(Comparator.comparingLong(Segment::lastUs).reversed());
        return all;
    }

    /** Deletes the files that are too old, or that exceed the share of the disk. */
    void expire(long nowUs) throws IOException {
        expire(nowUs, directory.toFile().getTotalSpace() / DISK_SHARE);
    }

    /** The largest log gives way, so that one noisy program does not displace the others. */
    void expire(long nowUs, long limitBytes) throws IOException {
        Map<String, Deque<Segment>> logs = new HashMap<>();
        Map<String, Long> sizes = new HashMap<>();
        for (Segment each : segments()) {
            if (each.lastUs < nowUs - TimeUnit.MICROSECONDS.convert(KEPT)) {
                Files.deleteIfExists(each.path);
            } else {
                logs.computeIfAbsent(each.log, _ -> new ArrayDeque<>()).add(each);
                sizes.merge(each.log, each.path.toFile().length(), Long::sum);
            }
        }
        while (sizes.values().stream().mapToLong(Long::longValue).sum() > limitBytes) {
            String largest =
                    Collections.max(sizes.entrySet(), Map.Entry.comparingByValue()).getKey();
            Deque<Segment> own = Objects.requireNonNull(logs.get(largest));
            Path oldest = own.removeLast().path;
            sizes.merge(largest, -oldest.toFile().length(), Long::sum);
            Files.deleteIfExists(oldest);
            if (own.isEmpty()) {
                sizes.remove(largest);
            }
        }
    }
}
