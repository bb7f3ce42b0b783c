package io.aplomb.daemon.cache;

import io.aplomb.api.cache.CacheInvalidation;
import io.aplomb.host.file.AtomicFile;
import io.aplomb.host.rpc.Json;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The recent invalidations of all machines, as far as this one has received them. They are kept in
 * memory, and in a file with one JSON entry per line. Thread-safe.
 */
final class InvalidationLog {
    /** Bounds the entries of one origin, at about 7,000 purges. The oldest are dropped. */
    static final long MAX_BYTES = 2 << 20;

    /** A read ends with the entry that exceeds this size. */
    private static final long READ_BYTES = 256 << 10;

    /** An estimate of the memory that an entry uses, besides its invalidations. */
    private static final int ENTRY_BYTES = 64;

    private static final Logger LOG = LoggerFactory.getLogger("aplomb.cache");

    /**
     * A batch of invalidations.
     *
     * @param origin the machine on which they were requested
     * @param number rises with each entry of the origin. It is at least the time in milliseconds
     *     since the epoch, so a machine that has lost its log does not use a number again.
     * @param previous the number of the origin's entry before this one, by which a reader detects
     *     that it has missed some; 0 for the first
     */
    record Entry(String origin, long number, long previous, List<CacheInvalidation> invalidations) {
        Entry {
            Objects.requireNonNull(origin);
            invalidations = List.copyOf(invalidations);
        }

        long sizeBytes() {
            return ENTRY_BYTES
                    + invalidations.stream().mapToLong(CacheInvalidation::sizeBytes).sum();
        }
    }

    /** The entries of one origin, oldest first. */
    private static final class Entries {
        final Deque<Entry> all = new ArrayDeque<>();
        long sizeBytes;
    }

    private final Path file;
    private final InstantSource clock;
    private final Map<String, Entries> byOrigin = new TreeMap<>();
    private Positions positions = Positions.NONE;

    /** The size of the entries that are only in the file any more. */
    private long droppedBytes;

    /** Whether the file holds all entries, and ends with a complete line. */
    private boolean appendable;

    private boolean closed;

    /** Reads the file, if it exists, up to the first damaged line. */
    InvalidationLog(Path file, InstantSource clock) {
        this.file = file;
        this.clock = clock;
        if (Files.exists(file)) {
            try (BufferedReader lines = Files.newBufferedReader(file)) {
                for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                    boolean _ = remember(Json.read(line, Entry.class));
                }
            } catch (IOException damaged) {
                LOG.warn("the rest of {} is ignored: {}", file, damaged.getMessage());
            }
        }
    }

    /**
     * Adds the invalidations that were requested on this machine. They come from an unprivileged
     * process, so a batch that exceeds the size of the log is replaced by emptying the caches.
     */
    synchronized void append(String self, List<CacheInvalidation> invalidations)
            throws IOException {
        long previous = positions.of(self);
        boolean fits =
                invalidations.stream().mapToLong(CacheInvalidation::sizeBytes).sum() <= MAX_BYTES;
        receive(
                List.of(
                        new Entry(
                                self,
                                Math.max(previous + 1, clock.millis()),
                                previous,
                                fits ? invalidations : List.of(CacheInvalidation.EVERYTHING))));
    }

    /**
     * Adds the entries that are new to this machine.
     *
     * @throws IOException if the log is closed
     */
    synchronized void receive(List<Entry> entries) throws IOException {
        if (closed) {
            throw new IOException("the daemon is shutting down");
        }
        List<Entry> added = new ArrayList<>();
        for (Entry entry : entries) {
            if (remember(entry)) {
                added.add(entry);
            }
        }
        if (!added.isEmpty()) {
            save(added);
            notifyAll();
        }
    }

    private boolean remember(Entry entry) {
        if (entry.number() <= positions.of(entry.origin())) {
            return false;
        }
        Entries entries = byOrigin.computeIfAbsent(entry.origin(), _ -> new Entries());
        entries.all.add(entry);
        entries.sizeBytes += entry.sizeBytes();
        while (entries.sizeBytes > MAX_BYTES && entries.all.size() > 1) {
            long sizeBytes = entries.all.remove().sizeBytes();
            entries.sizeBytes -= sizeBytes;
            droppedBytes += sizeBytes;
        }
        positions = positions.with(entry.origin(), entry.number());
        return true;
    }

    /** Invalidations must reach the other machines even if the disk has failed. */
    private void save(List<Entry> added) {
        try {
            if (appendable && droppedBytes < MAX_BYTES) {
                Files.write(
                        file,
                        lines(added.stream()),
                        StandardOpenOption.APPEND,
                        StandardOpenOption.DSYNC);
            } else {
                AtomicFile.writeSecret(
                        file,
                        lines(byOrigin.values().stream().flatMap(entries -> entries.all.stream())));
                droppedBytes = 0;
                appendable = true;
            }
        } catch (IOException failed) {
            LOG.warn("cannot write {}: {}", file, failed.toString());
            appendable = false;
        }
    }

    private static byte[] lines(Stream<Entry> entries) {
        return entries.map(entry -> Json.write(entry) + "\n")
                .collect(Collectors.joining())
                .getBytes(StandardCharsets.UTF_8);
    }

    /** Stops writing to the file, which then belongs to the next daemon. */
    synchronized void close() {
        closed = true;
    }

    synchronized Positions positions() {
        return positions;
    }

    /** Returns the first entries that a reader lacks, in the order of each origin. */
    synchronized List<Entry> after(Positions reader) {
        List<Entry> found = new ArrayList<>();
        long sizeBytes = 0;
        for (Entries entries : byOrigin.values()) {
            for (Entry entry : entries.all) {
                if (entry.number() > reader.of(entry.origin()) && sizeBytes < READ_BYTES) {
                    found.add(entry);
                    sizeBytes += entry.sizeBytes();
                }
            }
        }
        return found;
    }

    /** Waits until the positions meet a condition. Returns false on timeout. */
    synchronized boolean await(Predicate<Positions> condition, Duration timeout)
            throws InterruptedException {
        long deadlineNs = System.nanoTime() + timeout.toNanos();
        while (!condition.test(positions) && deadlineNs - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, deadlineNs - System.nanoTime());
        }
        return condition.test(positions);
    }
}
