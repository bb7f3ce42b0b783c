package io.aplomb.platform.node;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/**
 * A file to which a program appends its output, with an index that gives each line a time. An entry
 * of the index has a time in microseconds and the size that the file had then. Not thread-safe.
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

    private Path index() {
        return Path.of(path + ".times");
    }

    OutputFile previous() {
        return new OutputFile(Path.of(path + ".1"));
    }

    /** Gives the new lines a time, and rotates the file if it is full. */
    void update(long nowUs) throws IOException {
        try (RandomAccessFile log = new RandomAccessFile(path.toFile(), "rw");
                RandomAccessFile index = new RandomAccessFile(index().toFile(), "rw")) {
            try {
                stamp(log, index, nowUs);
            } finally {
                if (log.length() > MAX_BYTES || index.length() > MAX_INDEX_BYTES) {
                    rotate(log, index, nowUs);
                }
            }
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

    /**
     * Copies the file and empties it, because the program keeps it open. It is emptied even if the
     * disk has no room for the copy.
     */
    private void rotate(RandomAccessFile log, RandomAccessFile index, long nowUs)
            throws IOException {
        long skipped = Math.max(0, log.length() - 2 * MAX_BYTES);
        byte[] entries = skipped > 0 ? new byte[0] : bytes(index, 0, index.length());
        long copied = 0;
        try (FileChannel copy =
                FileChannel.open(
                        previous().path,
                        StandardOpenOption.CREATE,
                        StandardOpenOption.WRITE,
                        StandardOpenOption.TRUNCATE_EXISTING)) {
            // Repeats for what the program has written meanwhile.
            for (long more = 1; more > 0; copied += more) {
                more = log.getChannel().transferTo(skipped + copied, 2 * MAX_BYTES - copied, copy);
            }
            log.setLength(0);
        } catch (IOException full) {
            log.setLength(0);
            throw full;
        } finally {
            index.setLength(0);
        }
        Files.write(previous().index(), entries);
        Files.write(previous().index(), entry(nowUs, copied), StandardOpenOption.APPEND);
    }

    /** Returns the newest lines that a query asks for, the oldest first. */
    List<LogLine> read(String source, LogQuery query) throws IOException {
        if (!Files.exists(path) || !Files.exists(index())) {
            return List.of();
        }
        List<LogLine> found = new ArrayList<>();
        try (RandomAccessFile log = new RandomAccessFile(path.toFile(), "r");
                RandomAccessFile index = new RandomAccessFile(index().toFile(), "r")) {
            long first = log.length() - LogQuery.MAX_BYTES;
            for (long i = index.length() / ENTRY_BYTES - 1;
                    i >= 0 && found.size() < query.lines();
                    i--) {
                long timeUs = number(index, i * ENTRY_BYTES);
                long end = Math.min(end(index, i), log.length());
                if (timeUs <= query.afterUs() || end <= first) {
                    break;
                }
                String text =
                        new String(
                                bytes(log, Math.clamp(end(index, i - 1), first, end), end),
                                StandardCharsets.UTF_8);
                long surplus = Math.max(0, text.lines().count() - query.lines());
                found.addAll(
                        text.lines()
                                .skip(surplus)
                                .map(line -> new LogLine(timeUs, source, line))
                                .toList()
                                .reversed());
            }
        }
        return found.reversed();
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
