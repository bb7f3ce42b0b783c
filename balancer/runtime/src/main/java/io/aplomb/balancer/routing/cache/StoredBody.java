package io.aplomb.balancer.routing.cache;

import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A body without its framing, in segments: no array is large. Written by one thread, then only
 * read.
 */
public final class StoredBody {

    /** One TLS record, one frame of HTTP/2. */
    private static final int SEGMENT_BYTES = 16_384;

    private final List<byte[]> segments = new ArrayList<>();
    private byte[] open = {};
    private int openBytes;
    private String trailers = "";

    StoredBody() {}

    /** Of a finished body; none is empty. To be read only. */
    public List<byte[]> segments() {
        return segments;
    }

    /** Lines, each with its CRLF. */
    public String trailers() {
        return trailers;
    }

    /** Takes all that is readable. */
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
