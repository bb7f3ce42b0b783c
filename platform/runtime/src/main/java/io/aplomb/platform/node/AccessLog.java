package io.aplomb.platform.node;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/**
 * The requests that this machine's balancer has served. The balancer writes a circular file and
 * never waits. This class copies the lines from there, and from the file that its previous process
 * has left. Thread-safe.
 */
final class AccessLog implements Closeable {
    /** The name of its file, and of its log in the archive. */
    private static final String NAME = "requests";

    private static final long MAX_BYTES = 4 << 20;

    /** The backends of the requests whose application the entry does not know. */
    private static final List<String> SHARED = List.of("entry", "cache");

    private final Path ring;
    private final Path current;
    private final LogArchive archive;
    private final Logs.Listener listener;

    /** The readers, by the identities of their files. */
    private final Map<Object, RingReader> readers = new LinkedHashMap<>();

    /** The time of the last line that an earlier daemon has copied; -1 before the first copy. */
    private long resumedUs = -1;

    /** The times of the lines in the current file. */
    private LongSummaryStatistics times = new LongSummaryStatistics();

    /** The current file begins with so many bytes whose lines are not later than a time. */
    private long passedBytes;

    private long passedUs;

    AccessLog(Path ring, Path directory, LogArchive archive, Logs.Listener listener) {
        this.ring = ring;
        this.current = directory.resolve(NAME);
        this.archive = archive;
        this.listener = listener;
    }

    /** Copies the new lines, and returns their number. */
    synchronized int follow(long nowUs) throws IOException {
        if (resumedUs < 0) {
            resume();
        }
        List<LogLine> lines = new ArrayList<>();
        Set<Object> present = new HashSet<>();
        for (Path file : List.of(Path.of(ring + ".bak"), ring)) {
            Object key = identity(file).orElse(null);
            if (key != null && present.add(key) && !readers.containsKey(key)) {
                readers.put(key, new RingReader(file, resumedUs));
            }
        }
        for (Map.Entry<Object, RingReader> each : List.copyOf(readers.entrySet())) {
            RingReader reader = each.getValue();
            lines.addAll(reader.next());
            if (reader.takeOverrun()) {
                listener.missedRequests();
            }
            if (!present.contains(each.getKey())) {
                readers.remove(each.getKey());
                reader.close();
            }
        }
        lines.forEach(listener::request);
        store(lines, nowUs);
        return lines.size();
    }

    private static Optional<Object> identity(Path file) throws IOException {
        try {
            return Optional.ofNullable(
                    Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
                            .fileKey());
        } catch (NoSuchFileException _) {
            return Optional.empty();
        }
    }

    private void resume() throws IOException {
        times = new LongSummaryStatistics();
        readCurrent(line -> times.accept(line.timeUs()));
        resumedUs =
                segments().stream()
                        .mapToLong(LogArchive.Segment::lastUs)
                        .reduce(Math.max(0, times.getMax()), Math::max);
    }

    private void store(List<LogLine> lines, long nowUs) throws IOException {
        if (!lines.isEmpty()) {
            StringBuilder text = new StringBuilder();
            for (LogLine line : lines) {
                times.accept(line.timeUs());
                text.append(line.stored());
            }
            Files.write(
                    current,
                    text.toString().getBytes(StandardCharsets.UTF_8),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        }
        if (times.getMin() < nowUs - LogArchive.MAX_WAIT_US
                || (!lines.isEmpty() && Files.size(current) > MAX_BYTES)) {
            try {
                archive.addFile(NAME, current, times);
            } finally {
                times = new LongSummaryStatistics();
                passedBytes = 0;
                Files.deleteIfExists(current);
            }
        }
    }

    private void readCurrent(LogArchive.Sink sink) throws IOException {
        if (Files.exists(current)) {
            try (InputStream in = Files.newInputStream(current)) {
                LogArchive.readLines(in, LogQuery.ACCESS, sink);
            }
        }
    }

    private List<LogArchive.Segment> segments() throws IOException {
        return archive.segments().stream().filter(each -> each.log().equals(NAME)).toList();
    }

    /** Returns the lines of a query that have been copied. */
    List<LogLine> read(LogQuery query) throws IOException {
        List<String> prefixes =
                Stream.concat(Stream.of(query.application()), SHARED.stream())
                        .flatMap(backend -> Stream.of(backend + "/", backend + "."))
                        .toList();
        NewestLines found =
                new NewestLines(query, text -> prefixes.stream().anyMatch(text::startsWith));
        List<LogArchive.Segment> older;
        synchronized (this) {
            readCurrent(found::add);
            older = segments();
        }
        for (LogArchive.Segment each : older) {
            each.read(LogQuery.ACCESS, found);
        }
        return found.result();
    }

    /** Passes on the copied lines of a period. The receiver may block. */
    void read(Window window, LogArchive.Sink sink) throws IOException {
        LogArchive.Lines newer;
        List<LogArchive.Segment> older;
        synchronized (this) {
            newer = LogArchive.copy(LogQuery.ACCESS, copy -> readCurrent(window, copy));
            older = segments().reversed();
        }
        for (LogArchive.Segment each : older) {
            each.read(LogQuery.ACCESS, window, sink);
        }
        newer.forEach(sink);
    }

    /**
     * Periods usually follow each other, so it remembers how much of the file the next can skip.
     */
    private void readCurrent(Window window, LogArchive.Sink sink) throws IOException {
        if (!Files.exists(current)) {
            return;
        } else if (window.afterUs() < passedUs || Files.size(current) < passedBytes) {
            passedBytes = 0;
        }
        passedUs = window.untilUs();
        AtomicBoolean hasPassed = new AtomicBoolean(true);
        try (InputStream in = Files.newInputStream(current)) {
            in.skipNBytes(passedBytes);
            LogArchive.readLines(
                    in,
                    LogQuery.ACCESS,
                    line -> {
                        if (line.timeUs() > window.untilUs()) {
                            hasPassed.set(false);
                        } else if (hasPassed.get()) {
                            passedBytes += line.stored().getBytes(StandardCharsets.UTF_8).length;
                        }
                        if (window.includes(line.timeUs())) {
                            sink.add(line);
                        }
                    });
        }
    }

    @Override
    public synchronized void close() throws IOException {
        for (RingReader each : readers.values()) {
            each.close();
        }
        readers.clear();
        resumedUs = -1;
    }
}
