package io.aplomb.http;

/**
 * Sizes of a message in HAProxy's internal form, HTX, which has no separators and no chunk framing.
 * They are what its logs, statistics and stick tables count in HTTP mode.
 */
public final class HtxSizes {
    /** The end of the fields or of the trailers. */
    public static final int END_MARK_BYTES = 1;

    /** What a buffer needs for itself. */
    public static final int HEADER_BYTES = 48;

    /** What each block needs beside its content. */
    public static final int DESCRIPTOR_BYTES = 8;

    /** Flags and lengths that stand before the three parts of a start line. */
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

    /** Of response heads as they are sent. */
    public static int ofResponseHeads(String heads) {
        return heads.lines().mapToInt(HtxSizes::ofLine).sum();
    }

    private static int ofLine(String line) {
        if (line.isEmpty()) {
            return END_MARK_BYTES;
        }
        return (line.startsWith("HTTP/") ? START_PREFIX_BYTES : 0) + line.length() - ": ".length();
    }

    /** What a head counts as in its dialect: that, or its bytes on the wire. */
    public static int counted(HttpHead head) {
        return head.dialect() == Dialect.HAPROXY ? ofHead(head) : head.encodedBytes();
    }

    /** How much of {@code tune.bufsize} a head takes in its dialect. */
    public static int occupied(HttpHead head) {
        return head.dialect() == Dialect.HAPROXY
                ? HEADER_BYTES + ofHead(head) + DESCRIPTOR_BYTES * (head.fields.count + 2)
                : head.encodedBytes();
    }
}
