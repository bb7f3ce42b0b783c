package io.aplomb.balancer.protocol.http1;

import io.aplomb.base.net.IpAddress;
import java.io.File;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The account of the space that the process's temporary files take in one directory. Thread-safe.
 *
 * <p>The files may take half of the space that would be free without them, after a reserve. One
 * client may take only as much of that bound as it leaves unused, so that others still find room.
 * Processes that share a file system see each other's files as used space.
 */
final class SpoolSpace {
    /** A twentieth of the file system stays free, because a database may be using it too. */
    private static final int RESERVE_DIVISOR = 20;

    private static final long MAX_RESERVE_BYTES = 1L << 30;

    /** One subscriber usually has a whole IPv6 network of this size. */
    private static final int CLIENT_PREFIX_BITS = 64;

    private static final Map<String, SpoolSpace> BY_DIRECTORY = new ConcurrentHashMap<>();

    private final Map<IpAddress, Long> bytesByClient = new HashMap<>();
    private long usedBytes;

    /** The refusal of a client that would exceed its share. It is not a fault of the machine. */
    static final class ShareExceededException extends IOException {
        private static final long serialVersionUID = 1;

        ShareExceededException(long boundBytes) {
            super(
                    "the client exceeds its share of the %d bytes for temporary files"
                            .formatted(boundBytes));
        }
    }

    static SpoolSpace of(String directory) {
        return BY_DIRECTORY.computeIfAbsent(directory, _ -> new SpoolSpace());
    }

    /** Returns the key of a client. The clients of Unix sockets have no address, and share one. */
    static IpAddress client(@Nullable IpAddress address) {
        if (address == null) {
            return IpAddress.LOOPBACK_V4;
        }
        IpAddress v4 = address.toV4();
        return v4 != null && address.toV6().equals(v4.toV6())
                ? v4
                : address.masked(CLIENT_PREFIX_BITS);
    }

    /** Returns the free space above the reserve, which can be negative. Blocks. */
    static long spareBytes(String directory) {
        File disk = new File(directory);
        long sizeBytes = disk.getTotalSpace();
        // Some file systems, such as ramfs, report no size.
        return sizeBytes == 0
                ? Long.MAX_VALUE / 2
                : disk.getUsableSpace() - Math.min(MAX_RESERVE_BYTES, sizeBytes / RESERVE_DIVISOR);
    }

    /**
     * Records that a file of a client is about to grow.
     *
     * @param spareBytes the current result of {@link #spareBytes}
     * @param maxBytes the configured bound of all files
     * @throws ShareExceededException if the client would have too much
     * @throws IOException if the file system has only its reserve left
     */
    synchronized void take(IpAddress client, long bytes, long spareBytes, long maxBytes)
            throws IOException {
        if (bytes > spareBytes) {
            throw new IOException("the file system is almost full");
        }
        long boundBytes = Math.min(maxBytes, (spareBytes + usedBytes) / 2);
        long ownBytes = bytesByClient.getOrDefault(client, 0L) + bytes;
        if (ownBytes > boundBytes - usedBytes - bytes) {
            throw new ShareExceededException(boundBytes);
        }
        bytesByClient.put(client, ownBytes);
        usedBytes += bytes;
    }

    /** Records that a file of a client has been closed. */
    synchronized void release(IpAddress client, long bytes) {
        usedBytes -= bytes;
        bytesByClient.computeIfPresent(client, (_, own) -> own == bytes ? null : own - bytes);
    }
}
