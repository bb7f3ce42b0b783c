package io.aplomb.http;

/**
 * Size limits and dialect of a message head.
 *
 * @param maxHeadBytes the maximum size of a received head, including its last CRLF ({@code
 *     tune.bufsize} minus {@code tune.maxrewrite})
 * @param rewriteReserveBytes the additional space available to edits ({@code tune.maxrewrite})
 * @param maxFields the maximum number of received fields ({@code tune.http.maxhdr})
 */
public record HeadLimits(
        int maxHeadBytes, int rewriteReserveBytes, int maxFields, Dialect dialect) {
    /** HAProxy's defaults (manual section 3.2). */
    public static final HeadLimits DEFAULT = new HeadLimits(15360, 1024, 101);

    /** The largest configurable limit. */
    public static final int LARGEST_HEAD_BYTES = 1 << 26;

    public HeadLimits {
        if (maxHeadBytes < 64 || maxHeadBytes > LARGEST_HEAD_BYTES) {
            throw new IllegalArgumentException("maxHeadBytes " + maxHeadBytes);
        }
        if (rewriteReserveBytes < 0 || rewriteReserveBytes > LARGEST_HEAD_BYTES) {
            throw new IllegalArgumentException("rewriteReserveBytes " + rewriteReserveBytes);
        }
        if (maxFields < 1 || maxFields > 32767) {
            throw new IllegalArgumentException("maxFields " + maxFields);
        }
    }

    /** Creates limits with {@link Dialect#RFC}. */
    public HeadLimits(int maxHeadBytes, int rewriteReserveBytes, int maxFields) {
        this(maxHeadBytes, rewriteReserveBytes, maxFields, Dialect.RFC);
    }

    public HeadLimits withDialect(Dialect other) {
        return new HeadLimits(maxHeadBytes, rewriteReserveBytes, maxFields, other);
    }

    /** Returns the maximum size of a head after edits. */
    public int maxEncodedBytes() {
        return maxHeadBytes + rewriteReserveBytes;
    }
}
