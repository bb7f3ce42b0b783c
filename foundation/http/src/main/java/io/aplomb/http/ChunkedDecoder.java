package io.aplomb.http;

import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/**
 * Incremental decoder for a chunked body (RFC 9112 section 7.1). One instance is reused for each
 * direction of a connection, and it buffers no payload. Confined to one event loop.
 *
 * <p>There are two modes, which must not be mixed within one body. {@link #scan} counts the bytes
 * of the body, including framing, so that the caller can forward them unchanged. {@link #nextData}
 * skips the framing and locates the payload, so that the caller can reframe it. The decoder
 * validates trailers and lowercases their names in place. {@code nextData} drops them unless {@link
 * #keepTrailers} was called (RFC 9110 section 6.5.1).
 *
 * <pre>
 *  SIZE_FIRST -> SIZE -> (SIZE_BLANK) -> (EXTENSION) -> SIZE_LF -> DATA -> DATA_CR -> DATA_LF -> SIZE_FIRST
 *                                                         | size 0
 *                                                         v
 *  FINISHED <- LAST_LF <- TRAILER_FIRST -> TRAILER_NAME -> TRAILER_VALUE -> TRAILER_LF -> TRAILER_FIRST
 * </pre>
 */
final class ChunkedDecoder {
    /** Position of the next byte in the chunked syntax. */
    private enum State {
        /** The first digit of a chunk size. */
        SIZE_FIRST,
        /** Further digits of the size, or its terminator. */
        SIZE,
        /** Whitespace after the size. */
        SIZE_BLANK,
        /** Inside the chunk extensions, which are validated and otherwise ignored. */
        EXTENSION,
        /** The LF after a size line's CR. */
        SIZE_LF,
        /** Payload. */
        DATA,
        /** The CR after payload. */
        DATA_CR,
        /** The LF after payload. */
        DATA_LF,
        /** The start of a trailer line, or the CR of the empty line at the end. */
        TRAILER_FIRST,
        /** Inside a trailer's name. */
        TRAILER_NAME,
        /** Inside a trailer's value. */
        TRAILER_VALUE,
        /** The LF of a trailer line. */
        TRAILER_LF,
        /** The LF of the empty line at the end. */
        LAST_LF,
        /** The body is complete; further bytes belong to the next message. */
        FINISHED,
        /** The body violates the syntax; nothing more can be read. */
        FAILED
    }

    /** Returned for a body that violates the syntax. */
    public static final int ERROR = -1;

    /** Limits a chunk to 2^60 bytes; more digits could overflow a long. */
    private static final int MAX_SIZE_DIGITS = 15;

    /**
     * Maximum number of bytes by which size lines may exceed their allowance of {@link
     * #LINE_ALLOWANCE_BYTES} plus twice the payload. Stops a sender from keeping the proxy busy
     * with chunk extensions alone.
     */
    private static final int MAX_EXCESS_BYTES = 16384;

    private static final int LINE_ALLOWANCE_BYTES = 16;

    private static final int MAX_TRAILER_BYTES = 8192;

    private State state = State.FINISHED;
    private ChunkExtension extension = ChunkExtension.BEFORE_NAME;
    private Compliance compliance = Compliance.STRICT;
    private @Nullable Violation violation;
    private long remaining;
    private int sizeDigits;
    private int lineBytes;
    private long excessBytes;
    private int trailerBytes;
    private int trailerCount;
    private int nameLength;
    private int nameHash;
    private long payloadBytes;
    private @Nullable StringBuilder trailers;

    /** Bytes already validated but not yet returned by {@link #scan}. */
    private int aheadBytes;

    /** Starts a new body. */
    public void start(Compliance mode) {
        state = State.SIZE_FIRST;
        compliance = mode;
        violation = null;
        remaining = 0;
        sizeDigits = 0;
        lineBytes = 0;
        excessBytes = 0;
        trailerBytes = 0;
        trailerCount = 0;
        payloadBytes = 0;
        aheadBytes = 0;
        trailers = null;
    }

    /** Retains the trailers of this body, which {@link #nextData} would otherwise drop. */
    public void keepTrailers() {
        discardLookAhead();
        trailers = new StringBuilder();
    }

    /**
     * Returns the retained trailer lines, each with its CRLF. They are complete once the body is
     * finished.
     */
    public String trailers() {
        return trailers == null ? "" : trailers.toString();
    }

    public boolean isFinished() {
        return state == State.FINISHED && aheadBytes == 0;
    }

    /** Returns the reason for an {@link #ERROR} result, or null if there was none. */
    public @Nullable Violation violation() {
        return violation;
    }

    /**
     * Returns the HTX size so far (see {@link HtxSizes}), assuming one space after each trailer's
     * colon.
     */
    long htxBytes(boolean alwaysMarksEnd) {
        boolean marked = state == State.FINISHED && (alwaysMarksEnd || trailerCount > 0);
        // The CR of the last line accounts for the end mark.
        return payloadBytes + (marked ? trailerBytes - trailerCount * ": \r".length() : 0);
    }

    /** Returns the number of payload bytes seen so far, excluding framing. */
    public long payloadBytes() {
        return payloadBytes;
    }

    /**
     * Scans the readable bytes without consuming them.
     *
     * @return the number of bytes that belong to this body, exactly which the caller must consume
     *     before the next call, or {@link #ERROR} if the body is malformed
     */
    public int scan(ByteBuf in) {
        int count = lookAhead(in) ? aheadBytes : ERROR;
        aheadBytes = 0;
        return count;
    }

    /** See {@link BodyReader#lookAhead}. */
    boolean lookAhead(ByteBuf in) {
        int from = in.readerIndex();
        int end = in.writerIndex();
        int at = from + aheadBytes;
        while (at < end && state != State.FINISHED) {
            if (state == State.DATA) {
                at += takeData(end - at);
            } else {
                at = parseFraming(in, at, end);
                if (at < 0) {
                    return false;
                }
            }
        }
        aheadBytes = at - from;
        return state != State.FAILED;
    }

    /**
     * Restarts after a look-ahead, because removing the framing requires parsing those bytes again.
     */
    private void discardLookAhead() {
        if (aheadBytes > 0) {
            start(compliance);
        }
    }

    /**
     * Consumes framing up to the next payload.
     *
     * @return the number of payload bytes at the reader index, which the caller must consume before
     *     the next call; 0 if the input is exhausted or the body is finished; {@link #ERROR} if the
     *     body is malformed
     */
    public int nextData(ByteBuf in) {
        discardLookAhead();
        int at = in.readerIndex();
        int end = in.writerIndex();
        while (at < end && state != State.DATA && state != State.FINISHED) {
            at = parseFraming(in, at, end);
            if (at < 0) {
                return ERROR;
            }
        }
        if (state == State.FAILED) {
            return ERROR;
        }
        in.readerIndex(at);
        return state == State.DATA && at < end ? takeData(end - at) : 0;
    }

    private int takeData(int available) {
        int count = (int) Math.min(available, remaining);
        remaining -= count;
        payloadBytes += count;
        if (remaining == 0) {
            state = State.DATA_CR;
        }
        return count;
    }

    /**
     * Parses framing up to payload, the end of the body or the end of input. Returns the next
     * index, or a negative value on error.
     */
    private int parseFraming(ByteBuf in, int from, int end) {
        int at = from;
        while (at < end && state != State.DATA && state != State.FINISHED) {
            Violation found = accept(in.getByte(at));
            if (found != null) {
                violation = found;
                state = State.FAILED;
                return ERROR;
            }
            if (state == State.TRAILER_NAME && !in.isReadOnly()) {
                in.setByte(at, HttpChars.LOWER[in.getByte(at) & 0xff]);
            }
            at++;
        }
        return state == State.FAILED ? ERROR : at;
    }

    private @Nullable Violation accept(byte b) {
        return switch (state) {
            case SIZE_FIRST, SIZE -> acceptSize(b);
            case SIZE_BLANK, EXTENSION -> acceptAfterSize(b);
            case SIZE_LF -> acceptSizeEnd(b);
            case DATA_CR -> expect(b, '\r', State.DATA_LF, Violation.CHUNK_LINE_END_INVALID);
            case DATA_LF -> expect(b, '\n', State.SIZE_FIRST, Violation.CHUNK_LINE_END_INVALID);
            case TRAILER_FIRST, TRAILER_NAME, TRAILER_VALUE -> acceptTrailer(b);
            case TRAILER_LF -> acceptTrailerEnd(b);
            case LAST_LF -> expect(b, '\n', State.FINISHED, Violation.TRAILER_INVALID);
            case DATA, FINISHED, FAILED -> throw new IllegalStateException("framing in " + state);
        };
    }

    private @Nullable Violation expect(byte b, char expected, State next, Violation otherwise) {
        if (b != expected) {
            return otherwise;
        }
        state = next;
        return null;
    }

    private @Nullable Violation acceptSize(byte b) {
        int digit = HttpChars.HEX[b & 0xff];
        if (digit >= 0) {
            if (state == State.SIZE_FIRST) {
                state = State.SIZE;
                sizeDigits = 0;
                lineBytes = 0;
                remaining = 0;
            }
            lineBytes++;
            sizeDigits++;
            remaining = remaining << 4 | digit;
            return sizeDigits > MAX_SIZE_DIGITS ? Violation.CHUNK_SIZE_TOO_LARGE : null;
        }
        if (state == State.SIZE_FIRST) {
            return Violation.CHUNK_SIZE_INVALID;
        }
        return acceptAfterSize(b);
    }

    /**
     * Validates chunk extensions, {@code chunk-ext = *( BWS ";" ... )} (RFC 9112 section 7.1.1).
     */
    private @Nullable Violation acceptAfterSize(byte b) {
        if (++lineBytes + excessBytes > MAX_EXCESS_BYTES) {
            return Violation.CHUNK_EXTENSION_TOO_LARGE;
        }
        if (b == '\r') {
            if (state == State.EXTENSION && !extension.mayEndLine()) {
                return Violation.CHUNK_EXTENSION_INVALID;
            }
            boolean padded = state == State.SIZE_BLANK;
            state = State.SIZE_LF;
            return padded && Violation.CHUNK_SIZE_TRAILING_SPACE.isRefusedBy(compliance)
                    ? Violation.CHUNK_SIZE_TRAILING_SPACE
                    : null;
        }
        if (b == '\n') {
            return Violation.CHUNK_LINE_END_INVALID;
        }
        if (state == State.EXTENSION) {
            extension = extension.next(b);
            return extension == ChunkExtension.INVALID ? Violation.CHUNK_EXTENSION_INVALID : null;
        }
        if (b == ';') {
            state = State.EXTENSION;
            extension = ChunkExtension.BEFORE_NAME;
            return null;
        }
        if (HttpChars.isBlank(b)) {
            state = State.SIZE_BLANK;
            return null;
        }
        return Violation.CHUNK_SIZE_INVALID;
    }

    private @Nullable Violation acceptSizeEnd(byte b) {
        if (b != '\n') {
            return Violation.CHUNK_LINE_END_INVALID;
        }
        excessBytes = Math.max(0, excessBytes + lineBytes - LINE_ALLOWANCE_BYTES - 2 * remaining);
        state = remaining == 0 ? State.TRAILER_FIRST : State.DATA;
        return null;
    }

    /** RFC 9112 section 7.1.2. */
    private @Nullable Violation acceptTrailer(byte b) {
        if (++trailerBytes > MAX_TRAILER_BYTES) {
            return Violation.TRAILERS_TOO_LARGE;
        }
        return switch (state) {
            case TRAILER_FIRST -> {
                if (b == '\r') {
                    state = State.LAST_LF;
                    yield null;
                }
                nameLength = 0;
                nameHash = 0;
                state = State.TRAILER_NAME;
                yield acceptTrailerName(b);
            }
            case TRAILER_NAME -> acceptTrailerName(b);
            default -> acceptTrailerValue(b);
        };
    }

    private @Nullable Violation acceptTrailerEnd(byte b) {
        trailerCount++;
        if (trailers != null) {
            trailers.append("\r\n");
        }
        return expect(b, '\n', State.TRAILER_FIRST, Violation.TRAILER_INVALID);
    }

    private void keep(byte b) {
        if (trailers != null) {
            trailers.append((char) (b & 0xff));
        }
    }

    private @Nullable Violation acceptTrailerName(byte b) {
        int lower = HttpChars.LOWER_TOKEN[b & 0xff];
        keep(HttpChars.LOWER[b & 0xff]);
        if (lower != 0) {
            nameHash = 31 * nameHash + lower;
            nameLength++;
            return null;
        }
        if (b != ':' || nameLength == 0) {
            return Violation.TRAILER_INVALID;
        }
        state = State.TRAILER_VALUE;
        return isForbidden(FieldName.CONTENT_LENGTH)
                        || isForbidden(FieldName.TRANSFER_ENCODING)
                        || isForbidden(FieldName.HOST)
                ? Violation.TRAILER_FRAMING_FIELD
                : null;
    }

    /**
     * Compares only length and hash, because the name is not stored and rejecting a collision is
     * harmless.
     */
    private boolean isForbidden(FieldName name) {
        return nameLength == name.lowerCase.length && nameHash == name.hashCode();
    }

    private @Nullable Violation acceptTrailerValue(byte b) {
        if (b == '\r') {
            state = State.TRAILER_LF;
            return null;
        }
        keep(b);
        return (b >= 0 && b < ' ' && b != '\t') || b == 0x7f ? Violation.TRAILER_INVALID : null;
    }
}
