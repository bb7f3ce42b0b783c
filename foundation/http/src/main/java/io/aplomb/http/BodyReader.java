package io.aplomb.http;

import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/**
 * Reader that finds the end of a message body in a byte stream, for any framing (RFC 9112 sections
 * 6.3 and 8). One instance is reused for each direction of a connection. Confined to one event
 * loop.
 */
public final class BodyReader {
    /** Returned for a body that violates its framing. */
    public static final int ERROR = ChunkedDecoder.ERROR;

    private final ChunkedDecoder chunks = new ChunkedDecoder();
    private BodyKind kind = BodyKind.NONE;
    private long remaining;
    private long consumedBytes;

    /**
     * Starts a new body.
     *
     * @param length the body length in bytes, used for {@link BodyKind#LENGTH} only
     */
    public void start(BodyKind bodyKind, long length, Compliance compliance) {
        if (bodyKind == BodyKind.LENGTH && length < 0) {
            throw new IllegalArgumentException("length " + length);
        }
        kind = bodyKind;
        remaining = bodyKind == BodyKind.LENGTH ? length : 0;
        consumedBytes = 0;
        if (bodyKind == BodyKind.CHUNKED) {
            chunks.start(compliance);
        }
    }

    /** Retains the trailers of the current chunked body for {@link #trailers}. */
    public void keepTrailers() {
        if (kind == BodyKind.CHUNKED) {
            chunks.keepTrailers();
        }
    }

    /**
     * Returns the trailer lines of a finished body, each with its CRLF, or an empty string if none
     * were retained.
     */
    public String trailers() {
        return kind == BodyKind.CHUNKED ? chunks.trailers() : "";
    }

    public BodyKind kind() {
        return kind;
    }

    /**
     * Returns whether the last byte of the body has been seen. Always false for bodies that end
     * when the connection closes.
     */
    public boolean isFinished() {
        return switch (kind) {
            case NONE -> true;
            case LENGTH -> remaining == 0;
            case CHUNKED -> chunks.isFinished();
            case UNTIL_CLOSE, TUNNEL -> false;
        };
    }

    /** Returns whether the body would be complete if the peer closed now (RFC 9112 section 8). */
    public boolean isCompleteAtClose() {
        return isFinished() || kind == BodyKind.UNTIL_CLOSE || kind == BodyKind.TUNNEL;
    }

    /** Returns the number of body bytes still expected, or -1 if unknown. */
    public long remainingBytes() {
        return switch (kind) {
            case NONE -> 0;
            case LENGTH -> remaining;
            case CHUNKED -> chunks.isFinished() ? 0 : -1;
            case UNTIL_CLOSE, TUNNEL -> -1;
        };
    }

    /**
     * Returns the size of the body read so far, as the dialect counts it (see {@link HtxSizes}).
     *
     * @param majorVersion the HTTP version of the received message; only HTTP/1 counts an end mark
     *     when there are no trailers
     */
    public long countedBytes(Dialect dialect, int majorVersion) {
        return kind == BodyKind.CHUNKED && dialect == Dialect.HAPROXY
                ? chunks.htxBytes(majorVersion == 1)
                : consumedBytes;
    }

    /** Returns a lower bound on the payload length, excluding framing. */
    public long knownPayloadBytes() {
        return kind == BodyKind.CHUNKED ? chunks.payloadBytes() : consumedBytes + remaining;
    }

    /** Returns the reason for an {@link #ERROR} result, or null if there was none. */
    public @Nullable Violation violation() {
        return kind == BodyKind.CHUNKED ? chunks.violation() : null;
    }

    /**
     * Validates the buffered part of a body before any of it is consumed. The next {@link #scan}
     * resumes where this call stopped.
     *
     * @return false if the body is malformed
     */
    public boolean lookAhead(ByteBuf in) {
        return kind != BodyKind.CHUNKED || chunks.lookAhead(in);
    }

    /**
     * Scans the readable bytes without consuming them, for forwarding the body unchanged.
     *
     * @return the number of bytes that belong to this body, exactly which the caller must consume
     *     before the next call, or {@link #ERROR} if the body is malformed
     */
    public int scan(ByteBuf in) {
        int count = kind == BodyKind.CHUNKED ? chunks.scan(in) : scanUnchunked(in);
        consumedBytes += Math.max(0, count);
        return count;
    }

    /**
     * Consumes framing up to the next payload, for forwarding only the payload.
     *
     * @return the number of payload bytes at the reader index, which the caller must consume before
     *     the next call; 0 if the input is exhausted or the body is finished; {@link #ERROR} if the
     *     body is malformed
     */
    public int nextData(ByteBuf in) {
        int count = kind == BodyKind.CHUNKED ? chunks.nextData(in) : scanUnchunked(in);
        consumedBytes += Math.max(0, count);
        return count;
    }

    /**
     * Returns how many upcoming bytes can be forwarded without inspection. This is 0 for a chunked
     * body and excludes the last byte, which {@link #scan} needs to detect the end.
     */
    public long opaqueBytes() {
        return switch (kind) {
            case NONE, CHUNKED -> 0;
            case LENGTH -> Math.max(0, remaining - 1);
            case UNTIL_CLOSE, TUNNEL -> Long.MAX_VALUE;
        };
    }

    /**
     * Accounts for {@link #opaqueBytes} that were forwarded without passing through this reader.
     */
    public void skip(int count) {
        if (count > opaqueBytes()) {
            throw new IllegalArgumentException(count + " bytes of " + opaqueBytes());
        }
        consumedBytes += count;
        if (kind == BodyKind.LENGTH) {
            remaining -= count;
        }
    }

    private int scanUnchunked(ByteBuf in) {
        int available = in.readableBytes();
        return switch (kind) {
            case NONE -> 0;
            case LENGTH -> {
                int count = (int) Math.min(available, remaining);
                remaining -= count;
                yield count;
            }
            case UNTIL_CLOSE, TUNNEL -> available;
            case CHUNKED ->
                    throw new IllegalStateException("a chunked body requires the chunk decoder");
        };
    }
}
