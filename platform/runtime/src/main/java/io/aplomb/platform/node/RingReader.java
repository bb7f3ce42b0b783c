package io.aplomb.platform.node;

import io.aplomb.host.account.SystemAccount;
import io.aplomb.host.file.PinnedFile;
import io.aplomb.platform.compile.LogFiles;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * The reader of one circular file of a balancer, in which a NUL follows the newest line. The
 * balancer goes on writing meanwhile. Not thread-safe.
 */
final class RingReader implements Closeable {
    private static final int RING_BYTES = LogFiles.ACCESS_BYTES;
    private static final int PIECE_BYTES = 1 << 14;

    /**
     * The bytes before the position show whether the balancer has gone round since they were read.
     */
    private static final int ANCHOR_BYTES = 256;

    private final RandomAccessFile file;
    private byte[] anchor = new byte[0];
    private int position;
    private long lastUs;
    private boolean overrun;

    /**
     * Opens a file with the permissions of its directory's account, and skips the earlier lines.
     */
    RingReader(Path path, long afterUs) throws IOException {
        this.file = SystemAccount.controlling(path).call(() -> open(path));
        this.lastUs = afterUs;
    }

    /** The balancer's account could put a FIFO there, whose opening would block. */
    private static RandomAccessFile open(Path name) throws IOException {
        try (PinnedFile pinned = PinnedFile.of(name)) {
            if (!Files.isRegularFile(pinned.path())) {
                throw new IOException(name + " is not a regular file");
            }
            return new RandomAccessFile(pinned.path().toFile(), "r");
        }
    }

    /** Returns the lines since the last call. */
    List<LogLine> next() throws IOException {
        boolean continues =
                anchor.length > 0
                        && Arrays.equals(read(position - anchor.length, anchor.length), anchor);
        byte[] text = continues ? readNew() : readAll();
        long afterUs = continues ? 0 : lastUs;
        List<LogLine> all =
                new String(text, StandardCharsets.UTF_8)
                        .lines()
                        .flatMap(line -> LogLine.parse(LogQuery.ACCESS, line).stream())
                        .toList();
        List<LogLine> lines = all.stream().filter(line -> line.timeUs() > afterUs).toList();
        // A full file has the last line that was read, unless it has been overwritten.
        overrun |=
                afterUs > 0
                        && !all.isEmpty()
                        && all.size() == lines.size()
                        && file.length() >= RING_BYTES;
        lines.forEach(line -> lastUs = Math.max(lastUs, line.timeUs()));
        if (text.length > 0 || !continues) {
            anchor = Arrays.copyOfRange(text, Math.max(0, text.length - ANCHOR_BYTES), text.length);
        }
        return lines;
    }

    /** Returns whether lines were overwritten before they were read, once for each time. */
    boolean takeOverrun() {
        boolean was = overrun;
        overrun = false;
        return was;
    }

    /** While the balancer writes a line, there may be no NUL. The next call then finds it. */
    private byte[] readNew() throws IOException {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        while (text.size() < RING_BYTES) {
            byte[] piece = read(position + text.size(), PIECE_BYTES);
            int end = indexOf(piece, 0);
            text.write(piece, 0, end < 0 ? piece.length : end);
            if (end >= 0 && text.size() < RING_BYTES) {
                position = (position + text.size()) % RING_BYTES;
                return text.toByteArray();
            } else if (piece.length < PIECE_BYTES) {
                break;
            }
        }
        return new byte[0];
    }

    private byte[] readAll() throws IOException {
        byte[] ring = read(0, (int) Math.min(file.length(), RING_BYTES));
        int end = indexOf(ring, 0);
        if (end < 0) {
            return new byte[0];
        }
        position = end;
        ByteArrayOutputStream text = new ByteArrayOutputStream(ring.length);
        text.write(ring, end + 1, ring.length - end - 1);
        text.write(ring, 0, end);
        byte[] ordered = text.toByteArray();
        // In a full file, the newest line has overwritten the beginning of the oldest.
        int first = ring.length < RING_BYTES ? 0 : indexOf(ordered, '\n') + 1;
        return Arrays.copyOfRange(ordered, first, ordered.length);
    }

    private static int indexOf(byte[] bytes, int wanted) {
        return new String(bytes, StandardCharsets.ISO_8859_1).indexOf(wanted);
    }

    /** Reads across the end of a full file, and up to the end of another. */
    private byte[] read(int from, int length) throws IOException {
        byte[] bytes = new byte[length];
        int done = 0;
        for (int count = 1; count > 0 && done < length; done += Math.max(0, count)) {
            int offset = Math.floorMod(from + done, RING_BYTES);
            file.seek(offset);
            count = file.read(bytes, done, Math.min(RING_BYTES - offset, length - done));
        }
        return Arrays.copyOf(bytes, done);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
