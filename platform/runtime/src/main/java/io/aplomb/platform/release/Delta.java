package io.aplomb.platform.release;

import io.aplomb.base.Bytes;
import io.aplomb.base.text.Amounts;
import io.aplomb.host.time.SystemClock;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * One transfer of an archive to a machine that may have earlier ones, the <em>bases</em>. Only the
 * {@link Blocks} that they lack are sent. The machine must verify what it has taken from them. Not
 * thread-safe.
 */
public final class Delta {
    /** The size below which sending a whole archive is as fast as asking for an index. */
    public static final long MIN_ARCHIVE_BYTES = 2 << 20;

    /**
     * Bounds the memory of an index. It covers about 4 GiB, and the blocks beyond are always sent.
     */
    private static final int MAX_INDEXED = 1 << 16;

    /** Bounds the time that a machine needs for one copy. */
    private static final long MAX_COPY_BYTES = 32 << 20;

    public static final long REPORT_INTERVAL_MS = 10_000;

    private final Map<Bytes, Place> places = new HashMap<>();
    private final Target target;
    private final long totalBytes;
    private final Consumer<String> progress;
    private final long startMs = SystemClock.nowMs();
    private long reportedMs = startMs;
    private long doneBytes;
    private int indexed;

    // The range of a base that is to be copied next, and its entries for the index.
    private Place copyStart = new Place("", 0);
    private long copyBytes;
    private final ByteArrayOutputStream copyIndex = new ByteArrayOutputStream();

    private record Place(String base, long offset) {}

    /** The source of an archive's bytes. */
    public interface Writer {
        /** Writes them, and leaves the stream open. */
        void writeTo(OutputStream out) throws IOException;
    }

    /** The archive that is being assembled on the machine. Each part extends its index. */
    public interface Target {
        /** Appends the first bytes of an array. */
        void append(byte[] bytes, int length, byte[] index) throws IOException;

        /** Appends a range of a base. */
        void copy(String base, long offset, long lengthBytes, byte[] index) throws IOException;
    }

    /**
     * Prepares a transfer.
     *
     * @param indexes those of the bases, by their names
     * @param progress receives a line every ten seconds
     */
    public Delta(
            Map<String, Bytes> indexes, Target target, long totalBytes, Consumer<String> progress) {
        this.target = target;
        this.totalBytes = totalBytes;
        this.progress = progress;
        indexes.forEach((base, bytes) -> {
            long offset = 0;
            for (byte[] entry : Blocks.entries(bytes.toArray())) {
                places.putIfAbsent(Bytes.of(entry), new Place(base, offset));
                offset += Blocks.length(entry);
            }
        });
    }

    /** Returns the size of the blocks that an index has. */
    public static long sizeBytes(Bytes index) {
        return Blocks.entries(index.toArray()).stream().mapToLong(Blocks::length).sum();
    }

    /** Sends the archive. */
    public void send(Writer archive) throws IOException {
        Blocks blocks = new Blocks(this::sendBlock);
        archive.writeTo(blocks);
        blocks.close();
        endCopy();
    }

    private void sendBlock(byte[] entry, byte[] block, int length) throws IOException {
        byte[] index = indexed++ < MAX_INDEXED ? entry : new byte[0];
        Place place = places.get(Bytes.of(entry));
        if (place == null) {
            endCopy();
            target.append(block, length, index);
        } else {
            if (!place.equals(new Place(copyStart.base(), copyStart.offset() + copyBytes))
                    || copyBytes >= MAX_COPY_BYTES) {
                endCopy();
                copyStart = place;
            }
            copyBytes += length;
            copyIndex.writeBytes(index);
        }
        doneBytes += length;
        if (SystemClock.nowMs() - reportedMs >= REPORT_INTERVAL_MS) {
            reportedMs = SystemClock.nowMs();
            progress.accept(Amounts.progress(doneBytes, totalBytes, reportedMs - startMs));
        }
    }

    private void endCopy() throws IOException {
        if (copyBytes > 0) {
            target.copy(copyStart.base(), copyStart.offset(), copyBytes, copyIndex.toByteArray());
            copyIndex.reset();
            copyBytes = 0;
        }
    }
}
