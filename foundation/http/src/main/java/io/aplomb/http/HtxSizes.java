package io.aplomb.http;

/**
 * Size calculations for HTX, HAProxy's internal message format, which has no separators or chunk
 * framing. HAProxy's logs, statistics and stick tables count these sizes in HTTP mode.
 */
public final class HtxSizes {
    /** Size of the marker that ends the fields or the trailers. */
    public static final int END_MARK_BYTES = 1;

    /** Fixed overhead of an HTX buffer. */
    public static final int HEADER_BYTES = 48;

    /** Overhead of each block. */
    public static final int DESCRIPTOR_BYTES = 8;

    /** Size of the flags and lengths that precede the three parts of a start line. */
    private static final int START_PREFIX_BYTES = 20;

    /** Two spaces, or a colon and a space, and CRLF. */
    private static final int SEPARATOR_BYTES = 4;

    private HtxSizes() {}

    public static int ofStartLine(HttpHead head) {
        return START_PREFIX_BYTES + head.start.encodedBytes() - SEPARATOR_BYTES;
    }

    public static int ofHead(HttpHead head) {
        return ofStartLine(head)
                + head.fields.encodedBytes
                - SEPARATOR_BYTES * head.fields.count
                + END_MARK_BYTES;
    }

    /** Returns the HTX size of response heads given in wire format. */
    public static int ofResponseHeads(String heads) {
        return heads.lines().mapToInt(HtxSizes::ofLine).sum();
    }

    private static int ofLine(String line) {
        if (line.isEmpty()) {
            return END_MARK_BYTES;
        }
        return (line.startsWith("HTTP/") ? START_PREFIX_BYTES : 0) + line.length() - ": ".length();
    }

    /**
     * Returns the size to count for a head: its HTX size in the HAProxy dialect, otherwise its wire
     * size.
     */
    public static int countedBytes(HttpHead head) {
        return head.dialect() == Dialect.HAPROXY ? ofHead(head) : head.encodedBytes();
    }

    /** Returns how much of {@code tune.bufsize} a head occupies in its dialect. */
    public static int occupiedBytes(HttpHead head) {
        return head.dialect() == Dialect.HAPROXY
                ? HEADER_BYTES + ofHead(head) + DESCRIPTOR_BYTES * (head.fields.count + 2)
                : head.encodedBytes();
    }
}
