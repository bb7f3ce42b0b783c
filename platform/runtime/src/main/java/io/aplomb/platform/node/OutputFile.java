package io.aplomb.platform.node;

import io.aplomb.host.file.PinnedFile;
import io.aplomb.host.process.SystemPrograms;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A file to which a program appends its output, with an index that gives each line a time. An entry
 * of the index has a time in microseconds and the size that the file had then. A first entry with
 * the time 0 covers the bytes that are in the {@link LogArchive}. Not thread-safe.
 */
record OutputFile(Path path) {
    /**
     * The size at which the file is rotated. It is below that at which the agent would rename it.
     */
    static final long MAX_BYTES = 8 << 20;

    private static final int ENTRY_BYTES = 2 * Long.BYTES;
    private static final long MAX_INDEX_BYTES = 1 << 20;

    /** An unfinished line of this size is treated as complete. */
    private static final int MAX_LINE_BYTES = 8 << 10;

    /** A program that is this far ahead writes faster than its lines can be compressed. */
    private static final long FLOOD_BYTES = 4 * MAX_BYTES;

    /** Only so much of a flood is kept, so that the next rotation comes before the disk is full. */
    private static final long KEPT_FLOOD_BYTES = 1 << 20;

    /** A longer line is read as several. */
    private static final int PIECE_BYTES = 1 << 18;

    private Path index() {
        return Path.of(path + ".times");
    }

    /**
     * Gives the new lines a time, and moves the lines to the archive if they are many or old.
     *
     * @param kept supplies the test of the lines that the archive gets
     */
    void update(long nowUs, LogArchive archive, Supplier<Predicate<LogLine>> kept)
            throws IOException, InterruptedException {
        archiveRenamed(nowUs, archive, kept);
        // The agent may rename the file meanwhile, and create another.
        try (PinnedFile pinned = PinnedFile.of(path);
                RandomAccessFile log = new RandomAccessFile(pinned.path().toFile(), "r");
                RandomAccessFile index = new RandomAccessFile(index().toFile(), "rw")) {
            stamp(log, index, nowUs);
            long count = index.length() / ENTRY_BYTES;
            long first = count > 0 && time(index, 0) == 0 ? 1 : 0;
            if (first < count
                    && (end(index, count - 1) - end(index, first - 1) > MAX_BYTES
                            || index.length() > MAX_INDEX_BYTES
                            || time(index, first) < nowUs - LogArchive.MAX_WAIT_US)) {
                try {
                    archive.add(name(), sink -> forEach(log, index, sink.only(kept.get())));
                } finally {
                    // That also happens if the disk has no room for the copy.
                    discard(pinned, index, end(index, count - 1));
                }
            }
        }
    }

    /** Even if the bytes cannot be freed, they are not archived again. */
    private void discard(PinnedFile log, RandomAccessFile index, long bytes)
            throws IOException, InterruptedException {
        long left = bytes;
        try {
            left = removeStart(log.sharedPath().toString(), bytes);
        } finally {
            index.setLength(0);
            index.write(entry(0, left));
        }
    }

    /** Returns the name of its log in the archive. */
    private String name() {
        return String.valueOf(path.getFileName());
    }

    /** The agent renames a large file before a start, and earlier releases kept one so. */
    private void archiveRenamed(long nowUs, LogArchive archive, Supplier<Predicate<LogLine>> kept)
            throws IOException {
        OutputFile renamed = new OutputFile(Path.of(path + ".1"));
        if (!Files.exists(renamed.path)) {
            return;
        } else if (!Files.exists(renamed.index()) && Files.exists(index())) {
            Files.move(index(), renamed.index());
        }
        try (RandomAccessFile log = new RandomAccessFile(renamed.path.toFile(), "r");
                RandomAccessFile index = new RandomAccessFile(renamed.index().toFile(), "rw")) {
            stamp(log, index, nowUs - 1);
            archive.add(name(), sink -> forEach(log, index, sink.only(kept.get())));
        } finally {
            Files.delete(renamed.path);
            Files.deleteIfExists(renamed.index());
        }
    }

    /**
     * Frees the first bytes of the file, and returns how many of them it still has. The program
     * goes on appending, so emptying the file could lose a line. ext4 and XFS can remove whole
     * blocks before the end, and other file systems get a hole (fallocate(2)).
     */
    private long removeStart(String file, long bytes) throws IOException, InterruptedException {
        long blockBytes = Files.getFileStore(path).getBlockSize();
        long removed = (bytes - 1) / blockBytes * blockBytes;
        if (removed <= 0) {
            return bytes;
        }
        String length = "--length=" + removed;
        try {
            SystemPrograms.run("fallocate", "--collapse-range", length, "--", file);
            return bytes - removed;
        } catch (IOException _) {
            SystemPrograms.run("fallocate", "--punch-hole", length, "--", file);
            return bytes;
        }
    }

    private static void stamp(RandomAccessFile log, RandomAccessFile index, long nowUs)
            throws IOException {
        long count = index.length() / ENTRY_BYTES;
        long size = log.length();
        if (end(index, count - 1) > size) {
            // Somebody else has emptied or replaced the file.
            index.setLength(0);
            count = 0;
        }
        long known = end(index, count - 1);
        long from = Math.max(known, size - MAX_LINE_BYTES);
        int newline =
                new String(bytes(log, from, size), StandardCharsets.ISO_8859_1).lastIndexOf('\n');
        long complete = newline < 0 && from > known ? size : from + newline + 1;
        if (complete > known) {
            index.seek(count * ENTRY_BYTES);
            index.write(entry(nowUs, complete));
        }
    }

    private static void forEach(RandomAccessFile log, RandomAccessFile index, LogArchive.Sink sink)
            throws IOException {
        long archived = index.length() > 0 && time(index, 0) == 0 ? end(index, 0) : 0;
        long last = end(index, index.length() / ENTRY_BYTES - 1);
        long first = last - archived > FLOOD_BYTES ? last - KEPT_FLOOD_BYTES : 0;
        for (long i = 0; i < index.length() / ENTRY_BYTES; i++) {
            long timeUs = time(index, i);
            long from = end(index, i - 1);
            if (timeUs != 0 && from < first && first <= end(index, i)) {
                sink.add(
                        new LogLine(
                                timeUs,
                                "",
                                "(Aplomb has dropped some earlier lines, which came too fast)"));
            }
            if (timeUs != 0) {
                readLines(
                        log,
                        Math.max(from, first),
                        end(index, i),
                        text -> new LogLine(timeUs, "", text),
                        sink);
            }
        }
    }

    /** Adds the lines that are not in the archive yet. */
    void read(String source, NewestLines found) throws IOException {
        if (!Files.exists(path) || !Files.exists(index())) {
            return;
        }
        try (RandomAccessFile log = new RandomAccessFile(path.toFile(), "r");
                RandomAccessFile index = new RandomAccessFile(index().toFile(), "r")) {
            for (long i = index.length() / ENTRY_BYTES - 1; i >= 0; i--) {
                long timeUs = time(index, i);
                if (timeUs == 0 || !found.reaches(timeUs)) {
                    return;
                }
                readLines(
                        log,
                        end(index, i - 1),
                        end(index, i),
                        text -> new LogLine(timeUs, source, text),
                        found::add);
            }
        }
    }

    /** Passes on the lines of a period that are not in the archive yet, the oldest first. */
    void read(Window window, LogArchive.Sink sink) throws IOException {
        if (!Files.exists(path) || !Files.exists(index())) {
            return;
        }
        try (RandomAccessFile log = new RandomAccessFile(path.toFile(), "r");
                RandomAccessFile index = new RandomAccessFile(index().toFile(), "r")) {
            long count = index.length() / ENTRY_BYTES;
            long first = count;
            while (first > 0 && time(index, first - 1) > window.afterUs()) {
                first--;
            }
            for (long i = first; i < count && time(index, i) <= window.untilUs(); i++) {
                long timeUs = time(index, i);
                readLines(
                        log,
                        end(index, i - 1),
                        end(index, i),
                        text -> new LogLine(timeUs, "", text),
                        sink);
            }
        }
    }

    private static void readLines(
            RandomAccessFile log,
            long from,
            long to,
            Function<String, LogLine> line,
            LogArchive.Sink sink)
            throws IOException {
        long end = Math.min(to, log.length());
        for (long next = from; next < end; ) {
            byte[] piece = bytes(log, next, Math.min(end, next + PIECE_BYTES));
            int complete = new String(piece, StandardCharsets.ISO_8859_1).lastIndexOf('\n') + 1;
            int length = complete > 0 ? complete : piece.length;
            for (String text :
                    new String(piece, 0, length, StandardCharsets.UTF_8).lines().toList()) {
                sink.add(line.apply(text));
            }
            next += length;
        }
    }

    private static long time(RandomAccessFile index, long entry) throws IOException {
        return number(index, entry * ENTRY_BYTES);
    }

    private static byte[] entry(long timeUs, long end) {
        return ByteBuffer.allocate(ENTRY_BYTES).putLong(timeUs).putLong(end).array();
    }

    private static long end(RandomAccessFile index, long entry) throws IOException {
        return entry < 0 ? 0 : number(index, entry * ENTRY_BYTES + Long.BYTES);
    }

    private static long number(RandomAccessFile file, long offset) throws IOException {
        return ByteBuffer.wrap(bytes(file, offset, offset + Long.BYTES)).getLong();
    }

    private static byte[] bytes(RandomAccessFile file, long from, long to) throws IOException {
        byte[] bytes = new byte[(int) (to - from)];
        file.seek(from);
        file.readFully(bytes);
        return bytes;
    }
}
