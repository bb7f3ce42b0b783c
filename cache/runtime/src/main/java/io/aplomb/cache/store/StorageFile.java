package io.aplomb.cache.store;

import static java.util.Objects.requireNonNull;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A memory-mapped file that holds the bodies of a store, and records that describe its objects and
 * bans. Thread-safe.
 *
 * <pre>
 *  header | directory: one byte for each 512 bytes of data | data: blocks
 * </pre>
 *
 * <p>A record is a block that starts with the length and the checksum of its content. It exists
 * while the directory has its size at its position, so one byte creates or removes it. What a
 * process has written to the mapping survives the process. After a crash of the machine any part
 * may be missing, including the removal of a purged object, so a file that was open then is
 * emptied.
 */
final class StorageFile {
    private static final long MAGIC = 0x4150_4C4F_4D42_4331L; // "APLOMBC1"
    private static final int HEADER_BYTES = 4096;
    private static final int OPEN_FLAG_AT = 8;
    private static final int NEWEST_BAN_AT = 16;
    private static final int DROPPED_BAN_AT = 24;
    private static final int BOOT_AT = 32;
    private static final int RECORD_HEAD_BYTES = 2 * Integer.BYTES;
    private static final int MAPPING_BYTES = 1 << 30;

    /** A part of the data area. */
    record Block(long offset, int sizeBytes) {}

    private final FileChannel channel;
    private final long dataBytes;
    private final MappedByteBuffer header;
    private final MappedByteBuffer directory;
    private final List<MappedByteBuffer> data = new ArrayList<>();
    private final BlockAllocator allocator;
    private final boolean wasInterrupted;
    private final IdentityHashMap<ByteBuf, Block> segments = new IdentityHashMap<>();

    /** Freed segments of which slices are still queued for a socket. */
    private final ArrayDeque<ByteBuf> draining = new ArrayDeque<>();

    private boolean closed;

    private StorageFile(FileChannel channel, long sizeBytes, long bootId) throws IOException {
        this.channel = channel;
        dataBytes = dataBytes(sizeBytes);
        allocator = new BlockAllocator(dataBytes);
        header = channel.map(FileChannel.MapMode.READ_WRITE, 0, HEADER_BYTES);
        directory =
                channel.map(
                        FileChannel.MapMode.READ_WRITE,
                        HEADER_BYTES,
                        dataBytes / BlockAllocator.MIN_BLOCK_BYTES);
        long start =
                Math.ceilDiv(HEADER_BYTES + (long) directory.capacity(), HEADER_BYTES)
                        * HEADER_BYTES;
        for (long offset = 0; offset < dataBytes; offset += MAPPING_BYTES) {
            data.add(
                    channel.map(
                            FileChannel.MapMode.READ_WRITE,
                            start + offset,
                            Math.min(MAPPING_BYTES, dataBytes - offset)));
        }
        wasInterrupted = header.getLong(OPEN_FLAG_AT) != 0;
        header.putLong(0, MAGIC).putLong(OPEN_FLAG_AT, 1).putLong(BOOT_AT, bootId);
        header.force();
    }

    /** Returns the room for bodies and records in a file of the given size. */
    static long dataBytes(long sizeBytes) {
        long unitBytes =
                BlockAllocator.MAX_BLOCK_BYTES
                        + BlockAllocator.MAX_BLOCK_BYTES / BlockAllocator.MIN_BLOCK_BYTES;
        return (sizeBytes - 2 * HEADER_BYTES) / unitBytes * BlockAllocator.MAX_BLOCK_BYTES;
    }

    /**
     * Opens or creates a file. One that another store still uses is replaced by an empty one, since
     * that store does not see the purges of this one.
     *
     * @param bootId a number that differs after each start of the machine
     * @throws IOException also if the file is not a store, or the file system has no room for it
     */
    static StorageFile open(Path path, long sizeBytes, long bootId) throws IOException {
        Files.createDirectories(path.toAbsolutePath().getParent());
        FileChannel channel = openChannel(path);
        try {
            ByteBuffer found = ByteBuffer.allocate(HEADER_BYTES);
            channel.read(found, 0);
            if (found.getLong(0) != MAGIC
                    && found.clear().mismatch(ByteBuffer.allocate(HEADER_BYTES)) >= 0) {
                throw new IOException("the file has other content; remove it, or name another");
            }
            if (!tryLock(channel)) {
                channel.close();
                Files.delete(path);
                channel = openChannel(path);
                tryLock(channel);
            }
            if (channel.size() != sizeBytes
                    || found.getLong(0) != MAGIC
                    || (found.getLong(OPEN_FLAG_AT) != 0 && found.getLong(BOOT_AT) != bootId)) {
                empty(channel, path, sizeBytes);
            }
            return new StorageFile(channel, sizeBytes, bootId);
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    private static FileChannel openChannel(Path path) throws IOException {
        return FileChannel.open(
                path,
                Set.of(
                        StandardOpenOption.CREATE,
                        StandardOpenOption.READ,
                        StandardOpenOption.WRITE,
                        LinkOption.NOFOLLOW_LINKS),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    }

    private static boolean tryLock(FileChannel channel) throws IOException {
        try {
            return channel.tryLock() != null;
        } catch (OverlappingFileLockException _) {
            return false;
        }
    }

    private static void empty(FileChannel channel, Path path, long sizeBytes) throws IOException {
        channel.truncate(0);
        if (Files.getFileStore(path).getUsableSpace() < sizeBytes) {
            throw new IOException("the file system has no room for " + (sizeBytes >> 20) + " MB");
        }
        channel.write(ByteBuffer.allocate(1), sizeBytes - 1);
    }

    /** Returns whether the last process that used the file ended without closing it. */
    boolean wasInterrupted() {
        return wasInterrupted;
    }

    // ---- segments of bodies

    /** Returns an empty segment, which may be smaller than wanted, or null if the file is full. */
    synchronized @Nullable ByteBuf allocate(int wantedBytes) {
        reclaim();
        int blockBytes = BlockAllocator.blockBytes(wantedBytes);
        // A remainder goes into a further, smaller segment, unless little space would be wasted.
        if (blockBytes - wantedBytes
                > Math.max(2 * BlockAllocator.MIN_BLOCK_BYTES, blockBytes / 8)) {
            blockBytes /= 2;
        }
        for (; !closed && blockBytes >= BlockAllocator.MIN_BLOCK_BYTES; blockBytes /= 2) {
            long offset = allocator.allocate(blockBytes);
            if (offset >= 0) {
                return segment(new Block(offset, blockBytes));
            }
        }
        return null;
    }

    /** Returns the segment of a block that a record names, or null if it is invalid or taken. */
    synchronized @Nullable ByteBuf claim(Block block) {
        return isValid(block) && allocator.claim(block.offset(), block.sizeBytes())
                ? segment(block)
                : null;
    }

    private boolean isValid(Block block) {
        int sizeBytes = block.sizeBytes();
        return sizeBytes <= BlockAllocator.MAX_BLOCK_BYTES
                && sizeBytes == BlockAllocator.blockBytes(sizeBytes)
                && block.offset() >= 0
                && block.offset() < dataBytes
                && block.offset() % sizeBytes == 0;
    }

    private ByteBuf segment(Block block) {
        ByteBuf segment = Unpooled.wrappedBuffer(bytes(block)).clear();
        segments.put(segment, block);
        return segment;
    }

    private ByteBuffer bytes(Block block) {
        return data.get((int) (block.offset() / MAPPING_BYTES))
                .slice((int) (block.offset() % MAPPING_BYTES), block.sizeBytes());
    }

    /** Returns the place of a segment, or null if it is not in this file. */
    synchronized @Nullable Block blockOf(ByteBuf segment) {
        return segments.get(segment);
    }

    /**
     * Frees a segment, once its slices have been released. Returns false if it is not in this file.
     */
    synchronized boolean free(ByteBuf segment) {
        if (!segments.containsKey(segment)) {
            return false;
        }
        draining.addFirst(segment);
        reclaim();
        return true;
    }

    /**
     * Frees segments up to the second that is still in use, so that slow clients cost little time.
     */
    private void reclaim() {
        for (int busy = 0; busy < 2 && !draining.isEmpty(); ) {
            ByteBuf segment = draining.removeFirst();
            if (segment.refCnt() > 1) {
                draining.addLast(segment);
                busy++;
            } else {
                Block block = requireNonNull(segments.remove(segment));
                allocator.free(block.offset(), block.sizeBytes());
                segment.release();
            }
        }
        if (closed && segments.isEmpty()) {
            try {
                channel.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    // ---- records

    /** Takes the blocks of all records, and returns them. Called once, before any allocation. */
    synchronized List<Block> claimRecords() {
        List<Block> found = new ArrayList<>();
        for (int i = 0; i < directory.capacity(); i++) {
            if (directory.get(i) != 0) {
                Block block =
                        new Block(
                                (long) i * BlockAllocator.MIN_BLOCK_BYTES,
                                BlockAllocator.MIN_BLOCK_BYTES << (directory.get(i) - 1));
                if (isValid(block) && allocator.claim(block.offset(), block.sizeBytes())) {
                    found.add(block);
                } else {
                    directory.put(i, (byte) 0);
                }
            }
        }
        return found;
    }

    /** Returns the content of a record, or null if it is damaged. */
    synchronized byte @Nullable [] read(Block record) {
        ByteBuffer bytes = bytes(record);
        int lengthBytes = bytes.getInt();
        int checksum = bytes.getInt();
        if (lengthBytes < 0 || lengthBytes > bytes.remaining()) {
            return null;
        }
        byte[] content = new byte[lengthBytes];
        bytes.get(content);
        return checksum(content) == checksum ? content : null;
    }

    /** Adds a record. Returns null if there is no room for it. */
    synchronized @Nullable Block write(byte[] content) {
        int blockBytes = BlockAllocator.blockBytes(RECORD_HEAD_BYTES + content.length);
        long offset =
                closed || blockBytes > BlockAllocator.MAX_BLOCK_BYTES
                        ? -1
                        : allocator.allocate(blockBytes);
        if (offset < 0) {
            return null;
        }
        Block record = new Block(offset, blockBytes);
        bytes(record).putInt(content.length).putInt(checksum(content)).put(content);
        VarHandle.releaseFence();
        directory.put(
                (int) (offset / BlockAllocator.MIN_BLOCK_BYTES),
                (byte) (BlockAllocator.order(blockBytes) + 1));
        return record;
    }

    /** Removes a record, unless the file is closed. */
    synchronized void remove(Block record) {
        if (!closed) {
            directory.put((int) (record.offset() / BlockAllocator.MIN_BLOCK_BYTES), (byte) 0);
            allocator.free(record.offset(), record.sizeBytes());
        }
    }

    private static int checksum(byte[] content) {
        CRC32C checksum = new CRC32C();
        checksum.update(content);
        return (int) checksum.getValue();
    }

    synchronized long newestBan() {
        return header.getLong(NEWEST_BAN_AT);
    }

    /**
     * Returns the number of the last ban that has no record, although objects may not have passed
     * it.
     */
    synchronized long droppedBan() {
        return header.getLong(DROPPED_BAN_AT);
    }

    synchronized void setBans(long newest, long dropped) {
        if (!closed) {
            header.putLong(DROPPED_BAN_AT, Math.max(dropped, droppedBan()))
                    .putLong(NEWEST_BAN_AT, newest);
        }
    }

    /** Writes the file to the disk. It stays locked until its last segment is freed. */
    synchronized void close() {
        if (!closed) {
            closed = true;
            data.forEach(MappedByteBuffer::force);
            directory.force();
            header.putLong(OPEN_FLAG_AT, 0);
            header.force();
            reclaim();
        }
    }
}
