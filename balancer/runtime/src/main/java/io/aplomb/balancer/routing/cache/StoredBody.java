package io.aplomb.balancer.routing.cache;

import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A body without framing, stored in segments to avoid large arrays. One thread writes it;
 * afterwards it is read-only.
 */
public final class StoredBody {

    /** The size of one TLS record or one HTTP/2 frame. */
    private static final int SEGMENT_BYTES = 16_384;

    private final List<byte[]> segments = new ArrayList<>();
    private byte[] open = {};
    private int openBytes;
    private String trailers = "";

    StoredBody() {}

    /** Returns the non-empty segments of a finished body. The caller must not modify them. */
    public List<byte[]> segments() {
        return segments;
    }

    /** Returns the trailer lines, each ending in CRLF. */
    public String trailers() {
        return trailers;
    }

    /** Appends all readable bytes. */
    void append(ByteBuf data) {
        while (data.isReadable()) {
            int count = Math.min(data.readableBytes(), SEGMENT_BYTES - openBytes);
            if (openBytes + count > open.length) {
                open =
                        Arrays.copyOf(
                                open,
                                Math.clamp(2L * open.length, openBytes + count, SEGMENT_BYTES));
            }
            data.readBytes(open, openBytes, count);
            openBytes += count;
            if (openBytes == SEGMENT_BYTES) {
                closeSegment();
            }
        }
    }

    void finish(String trailerLines) {
        trailers = trailerLines;
        if (openBytes > 0) {
            closeSegment();
        }
    }

    private void closeSegment() {
        segments.add(openBytes == open.length ? open : Arrays.copyOf(open, openBytes));
        open = new byte[0];
        openBytes = 0;
    }
}
