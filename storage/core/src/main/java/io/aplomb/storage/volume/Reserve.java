package io.aplomb.storage.volume;

/**
 * The space that a brick leaves free on a disk that it shares with the system and the databases.
 *
 * <p>It is enforced by a limit on the size of the files that the brick's process may write, which
 * follows the free space. Gluster's {@code storage.reserve} cannot do that: it lets heals and one
 * {@code fallocate} of any size pass, and counts the blocks that only root may use as free.
 *
 * @param sizeBytes the size of the file system
 * @param usableBytes its free space for users other than root
 */
public record Reserve(long sizeBytes, long usableBytes) {
    /** A database's log and a release fit into this. */
    private static final long MAX_BYTES = 4L << 30;

    private static final int SIZE_DIVISOR = 10;

    /** A brick exits unless it can write a time stamp, with which it checks its disk. */
    static final long MIN_LIMIT_BYTES = 64;

    /** Returns the space that the brick may still take. */
    public long roomBytes() {
        return Math.max(0, usableBytes - Math.min(MAX_BYTES, sizeBytes / SIZE_DIVISOR));
    }

    /**
     * Returns the size beyond which the brick must not write a file now.
     *
     * @param healing whether the brick may be receiving the files of another. These can be larger
     *     than the space that is left after them.
     */
    public long fileLimitBytes(boolean healing) {
        return healing && roomBytes() > 0 ? sizeBytes : Math.max(MIN_LIMIT_BYTES, roomBytes());
    }
}
