package io.aplomb.http;

import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/**
 * Tells where a message's body ends in the stream, however it is framed (RFC 9112 sections 6.3 and
 * 8). Reusable, one for each direction of a connection, on its event loop.
 */
public final class BodyReader {
    /** Returned for a body that violates its framing. */
    public static final int ERROR = ChunkedDecoder.ERROR;

    private final ChunkedDecoder chunks = new ChunkedDecoder();
    private BodyKind kind = BodyKind.NONE;
    private long remaining;
    private long taken;

    /**
     * Begins a body.
     *
     * @param length its length in bytes, used for {@link BodyKind#LENGTH} only
     */
    public void begin(BodyKind bodyKind, long length, Compliance compliance) {
        if (bodyKind == BodyKind.LENGTH && length < 0) {
            throw new IllegalArgumentException("length " + length);
        }
        kind = bodyKind;
        remaining = bodyKind == BodyKind.LENGTH ? length : 0;
        taken = 0;
        if (bodyKind == BodyKind.CHUNKED) {
            chunks.begin(compliance);
        }
    }

    /** Keeps the trailers of a chunked body that has begun, for {@link #trailers}. */
    public void keepTrailers() {
        if (kind == BodyKind.CHUNKED) {
            chunks.keepTrailers();
        }
    }

    /** The trailer lines of a finished body, each with its CRLF; empty if none were kept. */
    public String trailers() {
        return kind == BodyKind.CHUNKED ? chunks.trailers() : "";
    }

    public BodyKind kind() {
        return kind;
    }

    /**
     * Whether the last byte of the body has been seen; never for bodies that end with the stream.
     */
    public boolean isFinished() {
        return switch (kind) {
            case NONE -> true;
            case LENGTH -> remaining == 0;
            case CHUNKED -> chunks.isFinished();
            case UNTIL_CLOSE, TUNNEL -> false;
        };
    }

    /** Whether the body is complete if the peer closes now: RFC 9112 section 8. */
    public boolean isCompleteAtClose() {
        return isFinished() || kind == BodyKind.UNTIL_CLOSE || kind == BodyKind.TUNNEL;
    }

    /** Bytes of the body still to come for {@link BodyKind#LENGTH}; -1 when that is not known. */
    public long remainingBytes() {
        return switch (kind) {
            case NONE -> 0;
            case LENGTH -> remaining;
            case CHUNKED -> chunks.isFinished() ? 0 : -1;
            case UNTIL_CLOSE, TUNNEL -> -1;
        };
    }

    /**
     * What was found so far counts as in a dialect: see {@link HtxSizes}.
     *
     * @param majorVersion by which the message came: only in HTTP/1 do absent trailers have an end
     *     mark
     */
    public long countedBytes(Dialect dialect, int majorVersion) {
        return kind == BodyKind.CHUNKED && dialect == Dialect.HAPROXY
                ? chunks.htxBytes(majorVersion == 1)
                : taken;
    }

    /** The least length the payload can have by what is known so far, without framing. */
    public long knownPayloadBytes() {
        return kind == BodyKind.CHUNKED ? chunks.payloadBytes() : taken + remaining;
    }

    /** Why a call returned {@link #ERROR}, else null. */
    public @Nullable Violation violation() {
        return kind == BodyKind.CHUNKED ? chunks.violation() : null;
    }

    /**
     * Checks what has come of a body of which nothing was taken yet. The next {@link #scan} goes on
     * where this stopped.
     *
     * @return false if it is malformed
     */
    public boolean lookAhead(ByteBuf in) {
        return kind != BodyKind.CHUNKED || chunks.lookAhead(in);
    }

    /**
     * Looks at all readable bytes without consuming any, to pass the body on as it is.
     *
     * @return how many of them belong to this body; the caller must take exactly these before the
     *     next call. {@link #ERROR} if the body is malformed
     */
    public int scan(ByteBuf in) {
        int count = kind == BodyKind.CHUNKED ? chunks.scan(in) : plain(in);
        taken += Math.max(0, count);
        return count;
    }

    /**
     * Consumes framing up to the next payload, to pass on the payload alone.
     *
     * @return how many payload bytes now stand at the reader index, which the caller must take
     *     before the next call; 0 if the input is used up or the body is finished; {@link #ERROR}
     *     if it is malformed
     */
    public int nextData(ByteBuf in) {
        int count = kind == BodyKind.CHUNKED ? chunks.nextData(in) : plain(in);
        taken += Math.max(0, count);
        return count;
    }

    /**
     * How many of the next bytes need not be looked at: none of chunks, and never the last one, by
     * which {@link #scan} finds the end.
     */
    public long opaqueBytes() {
        return switch (kind) {
            case NONE, CHUNKED -> 0;
            case LENGTH -> Math.max(0, remaining - 1);
            case UNTIL_CLOSE, TUNNEL -> Long.MAX_VALUE;
        };
    }

    /** So many of the {@link #opaqueBytes} have gone another way. */
    public void skip(int count) {
        if (count > opaqueBytes()) {
            throw new IllegalArgumentException(count + " bytes of " + opaqueBytes());
        }
        taken += count;
        if (kind == BodyKind.LENGTH) {
            remaining -= count;
        }
    }

    private int plain(ByteBuf in) {
        int available = in.readableBytes();
        return switch (kind) {
            case NONE -> 0;
            case LENGTH -> {
                int count = (int) Math.min(available, remaining);
                remaining -= count;
                yield count;
            }
            case UNTIL_CLOSE, TUNNEL -> available;
            case CHUNKED -> throw new IllegalStateException("chunked is not plain");
        };
    }
}
