package io.aplomb.cluster.store.ratis;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;

/**
 * One log segment file, read completely into memory (at most the segment size plus one entry).
 *
 * <p>The format is that of Ratis: the header {@code RaftLog1}, followed by entries. Each consists
 * of a varint length, the body and a four-byte big-endian CRC-32C of both. After the last entry,
 * the file ends or is padded with zeros to its preallocated size.
 *
 * @param open whether the segment was still being written when the node stopped
 * @param firstIndex the first index according to the file name
 * @param lastIndex the last index according to the file name, or empty for an open segment
 * @param damage empty if the file is readable to its end
 */
public record SegmentFile(
        Path file,
        boolean open,
        long firstIndex,
        OptionalLong lastIndex,
        List<LogEntryProto> entries,
        Optional<Damage> damage) {

    private static final Pattern CLOSED = Pattern.compile("log_(\\d+)-(\\d+)");
    private static final Pattern OPEN = Pattern.compile("log_inprogress_(\\d+)");
    private static final byte[] HEADER = "RaftLog1".getBytes(StandardCharsets.US_ASCII);
    private static final int CRC_LENGTH = 4;

    /** The smallest unit that a disk writes atomically. */
    private static final int SECTOR_BYTES = 512;

    /**
     * First byte of every entry body: the protobuf tag of its term (LogEntryProto in Ratis's
     * Raft.proto).
     */
    private static final byte FIRST_TAG = 1 << 3;

    /**
     * The position at which reading failed.
     *
     * @param offset the offset of the first byte that is not part of a valid entry
     * @param torn whether this looks like an incomplete write: the entry is truncated or lacks a
     *     sector, and no entry follows it. This node never acknowledged such an entry, because it
     *     acknowledges only what is on disk.
     */
    public record Damage(long offset, boolean torn) {}

    /** Reads the segments of a log in index order, ignoring other files in the directory. */
    public static List<SegmentFile> readAll(Path directory) throws IOException {
        List<SegmentFile> segments = new ArrayList<>();
        try (var files = Files.newDirectoryStream(directory, "log_*")) {
            for (Path file : files) {
                String name = file.getFileName().toString();
                Matcher closed = CLOSED.matcher(name);
                Matcher open = OPEN.matcher(name);
                if (closed.matches()) {
                    segments.add(
                            read(
                                    file,
                                    false,
                                    Long.parseLong(closed.group(1)),
                                    OptionalLong.of(Long.parseLong(closed.group(2)))));
                } else if (open.matches()) {
                    segments.add(
                            read(file, true, Long.parseLong(open.group(1)), OptionalLong.empty()));
                }
            }
        }
        segments.sort((one, other) -> Long.compare(one.firstIndex, other.firstIndex));
        return List.copyOf(segments);
    }

    private static SegmentFile read(Path file, boolean open, long first, OptionalLong last)
            throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        List<LogEntryProto> entries = new ArrayList<>();
        int headerEnd = Math.min(HEADER.length, bytes.length);
        int same = Arrays.mismatch(HEADER, 0, headerEnd, bytes, 0, headerEnd);
        if (bytes.length < HEADER.length || same >= 0) {
            boolean torn = isZero(bytes, same >= 0 ? same : headerEnd);
            return new SegmentFile(
                    file, open, first, last, List.of(), Optional.of(new Damage(0, torn)));
        }
        int at = HEADER.length;
        while (at < bytes.length && bytes[at] != 0) {
            Optional<Frame> frame = frameAt(bytes, at, OptionalLong.of(first + entries.size()));
            if (frame.isEmpty()) {
                boolean torn =
                        (isTorn(bytes, at) || lacksSector(bytes, at)) && !hasLaterEntry(bytes, at);
                Damage damage = new Damage(at, torn);
                return new SegmentFile(
                        file, open, first, last, List.copyOf(entries), Optional.of(damage));
            }
            entries.add(frame.get().entry());
            at = frame.get().end();
        }
        Optional<Damage> garbage =
                isZero(bytes, at)
                        ? Optional.empty()
                        : Optional.of(
                                new Damage(
                                        at, lacksSector(bytes, at) && !hasLaterEntry(bytes, at)));
        return new SegmentFile(file, open, first, last, List.copyOf(entries), garbage);
    }

    private record Frame(LogEntryProto entry, int end) {}

    private static Optional<Frame> frameAt(byte[] bytes, int at, OptionalLong index) {
        Extent extent = extent(bytes, at);
        if (extent.bodyEnd() + CRC_LENGTH > bytes.length) {
            return Optional.empty();
        }
        int bodyEnd = (int) extent.bodyEnd();
        if (ByteBuffer.wrap(bytes, bodyEnd, CRC_LENGTH).getInt() != crc(bytes, at, bodyEnd)) {
            return Optional.empty();
        }
        try {
            LogEntryProto entry =
                    LogEntryProto.parseFrom(
                            ByteBuffer.wrap(bytes, extent.body(), bodyEnd - extent.body()));
            return index.isEmpty() || entry.getIndex() == index.getAsLong()
                    ? Optional.of(new Frame(entry, bodyEnd + CRC_LENGTH))
                    : Optional.empty();
        } catch (InvalidProtocolBufferException malformed) {
            return Optional.empty();
        }
    }

    /**
     * Start and declared end of an entry's body. For an invalid length, the end lies beyond any
     * file.
     */
    private record Extent(int body, long bodyEnd) {}

    private static Extent extent(byte[] bytes, int at) {
        long length = 0;
        for (int i = 0; i < 5 && at + i < bytes.length; i++) {
            length |= (long) (bytes[at + i] & 0x7f) << (7 * i);
            if (bytes[at + i] >= 0) {
                return new Extent(at + i + 1, at + i + 1 + length);
            }
        }
        return new Extent(bytes.length, Integer.MAX_VALUE * 2L);
    }

    /**
     * Returns whether an entry is a torn write: a prefix followed by the end of the file or by
     * preallocated zeros. A complete entry with a wrong checksum was corrupted later, possibly
     * after it was acknowledged.
     */
    private static boolean isTorn(byte[] bytes, int at) {
        Extent extent = extent(bytes, at);
        int end = bytes.length;
        while (end > at && bytes[end - 1] == 0) {
            end--;
        }
        if (end <= extent.bodyEnd()) {
            return true;
        }
        long written = end - extent.bodyEnd();
        if (written >= CRC_LENGTH) {
            return false;
        }
        // Torn within the checksum: the bytes that are present must be correct.
        int bodyEnd = (int) extent.bodyEnd();
        byte[] expected = ByteBuffer.allocate(CRC_LENGTH).putInt(crc(bytes, at, bodyEnd)).array();
        return Arrays.equals(expected, 0, (int) written, bytes, bodyEnd, end);
    }

    /**
     * Returns whether the entry at an offset has a sector that was never written, while its own
     * later data was. A disk that loses power may have written the sectors in any order.
     */
    private static boolean lacksSector(byte[] bytes, int at) {
        int from = at;
        for (int to = (at / SECTOR_BYTES + 1) * SECTOR_BYTES;
                to < bytes.length;
                to += SECTOR_BYTES) {
            if (Arrays.equals(bytes, from, to, new byte[to - from], 0, to - from)) {
                // If the first sector is missing, so is the length; the rest must follow directly.
                return from == at
                        ? !isZero(Arrays.copyOfRange(bytes, to, to + SECTOR_BYTES), 0)
                        : to < extent(bytes, at).bodyEnd() + CRC_LENGTH && !isZero(bytes, to);
            }
            from = to;
        }
        return false;
    }

    /**
     * Returns whether a valid entry follows anywhere, which a corrupted length field would hide.
     */
    private static boolean hasLaterEntry(byte[] bytes, int at) {
        for (int from = at + 1; from < bytes.length; from++) {
            int body = extent(bytes, from).body();
            if (bytes[from] != 0
                    && body < bytes.length
                    && bytes[body] == FIRST_TAG
                    && frameAt(bytes, from, OptionalLong.empty()).isPresent()) {
                return true;
            }
        }
        return false;
    }

    private static int crc(byte[] bytes, int from, int to) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes, from, to - from);
        return (int) checksum.getValue();
    }

    private static boolean isZero(byte[] bytes, int from) {
        for (int i = from; i < bytes.length; i++) {
            if (bytes[i] != 0) {
                return false;
            }
        }
        return true;
    }
}
