package io.aplomb.balancer.protocol.fastcgi;

import io.aplomb.http.BodyKind;
import io.aplomb.http.Compliance;
import io.aplomb.http.FieldName;
import io.aplomb.http.Framing;
import io.aplomb.http.HeadLimits;
import io.aplomb.http.HeadParser;
import io.aplomb.http.HttpHead;
import io.aplomb.http.HttpMethod;
import io.aplomb.http.StatusText;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Translator of successive CGI responses (RFC 3875 section 6) into HTTP/1.1. A CGI response has no
 * status line: a Status field gives the status, and a Location field without it means a redirect.
 */
final class ResponseTranslator {

    /**
     * Text that is not a valid HTTP/1.1 response, so that the downstream parser reports a malformed
     * response.
     */
    static final String MALFORMED = "malformed answer of a FastCGI application\r\n\r\n";

    private static final byte[] FIRST_LINE =
            "HTTP/1.1 200 OK\r\n".getBytes(StandardCharsets.US_ASCII);
    private static final FieldName STATUS = FieldName.of("Status");
    private static final int OK = 200;
    private static final int FOUND = 302;
    private static final int STATUS_DIGITS = 3;
    private static final int CHUNK_FRAME_BYTES = 24;

    private final ByteBufAllocator allocator;
    private final HeadParser parser;
    private final HttpHead head;
    private HttpMethod method = HttpMethod.OTHER;
    private boolean keepAlive;
    private @Nullable ByteBuf pending;

    /** Whether the pending buffer was allocated here and can be appended to. */
    private boolean appendable;

    private State state = State.HEAD;

    /** Remaining body bytes, for {@link State#LENGTH}. */
    private long remainingBytes;

    private boolean endsWithConnection;
    private boolean addedFraming;

    /** Progress of a response and the framing of its body. */
    private enum State {
        /** The head is incomplete. */
        HEAD,
        /** The body length is known. */
        LENGTH,
        /** The translator encodes the body in chunks. */
        CHUNKS,
        /**
         * The application supplied its own transfer coding, which may be wrong, so the connection
         * closes after the body.
         */
        PASS_THROUGH,
        /** The response has been forwarded completely, or is truncated. */
        DONE
    }

    ResponseTranslator(ByteBufAllocator allocator, HeadLimits limits) {
        this.allocator = allocator;
        this.parser = HeadParser.ofResponses(limits, Compliance.RELAXED);
        this.head = new HttpHead(limits);
    }

    /**
     * Starts a response.
     *
     * @param mayKeep whether another response may follow on the connection
     */
    void start(HttpMethod requestMethod, boolean mayKeep) {
        release();
        method = requestMethod;
        keepAlive = mayKeep;
        state = State.HEAD;
        endsWithConnection = false;
        addedFraming = false;
        parser.reset();
        pending = allocator.ioBuffer().writeBytes(FIRST_LINE);
        appendable = true;
    }

    /** Appends received data and takes ownership of the buffer. */
    void append(ByteBuf data) {
        if (state == State.DONE) {
            data.release();
        } else if (pending == null) {
            pending = data;
            appendable = false;
        } else {
            appendableBuffer(pending).writeBytes(data);
            data.release();
        }
    }

    private ByteBuf appendableBuffer(ByteBuf waiting) {
        if (appendable) {
            return waiting;
        }
        ByteBuf own = allocator.ioBuffer(2 * waiting.readableBytes()).writeBytes(waiting);
        waiting.release();
        pending = own;
        appendable = true;
        return own;
    }

    /** Returns whether the response has ended. */
    boolean isDone() {
        return state == State.DONE;
    }

    /**
     * Returns whether the connection must close to signal the end or truncation of the response.
     */
    boolean endsWithConnection() {
        return endsWithConnection;
    }

    boolean hasAddedFraming() {
        return addedFraming;
    }

    void release() {
        if (pending != null) {
            pending.release();
            pending = null;
        }
        state = State.DONE;
    }

    /**
     * Returns the translation of the data received so far.
     *
     * @param ended whether the application's output is complete
     * @return null if there is nothing to forward; {@link #MALFORMED} for an invalid response
     */
    @Nullable ByteBuf next(boolean ended) {
        ByteBuf in = pending == null ? Unpooled.EMPTY_BUFFER : pending;
        return switch (state) {
            case DONE -> null;
            case LENGTH, CHUNKS, PASS_THROUGH -> body(in, ended, null);
            case HEAD ->
                    switch (parser.parse(in, head)) {
                        case NEED_MORE -> ended ? malformed() : null;
                        case ERROR -> malformed();
                        case COMPLETE -> applyStatus() ? headAndBody(in, ended) : malformed();
                    };
        };
    }

    private ByteBuf malformed() {
        release();
        endsWithConnection = true;
        return ByteBufUtil.writeAscii(allocator, MALFORMED);
    }

    private @Nullable ByteBuf headAndBody(ByteBuf in, boolean ended) {
        frame(in, ended);
        ByteBuf out = allocator.ioBuffer(head.encodedBytes() + in.readableBytes());
        head.encodeTo(out);
        return body(in, ended, out);
    }

    /** Applies the Status field. Returns false unless it is a valid final status. */
    private boolean applyStatus() {
        String statusField = head.firstValue(STATUS).strip();
        int status = head.contains(FieldName.LOCATION) ? FOUND : OK;
        String reason = StatusText.of(status);
        if (!statusField.isEmpty()) {
            String digits = statusField.substring(0, Math.min(STATUS_DIGITS, statusField.length()));
            status = digits.matches("[2-9][0-9]{2}") ? Integer.parseInt(digits) : 0;
            reason = statusField.substring(digits.length()).strip();
        }
        head.remove(STATUS);
        return status > 0 && head.setStatus(status, reason);
    }

    private void frame(ByteBuf in, boolean ended) {
        head.remove(FieldName.CONNECTION);
        head.remove(FieldName.KEEP_ALIVE);
        BodyKind kind = Framing.ofResponse(head, method);
        addedFraming = kind == BodyKind.UNTIL_CLOSE && !head.hasTransferEncoding();
        if (kind == BodyKind.NONE) {
            remainingBytes = 0;
            state = State.LENGTH;
        } else if (kind == BodyKind.LENGTH) {
            remainingBytes = head.contentLength();
            state = State.LENGTH;
        } else if (head.hasTransferEncoding()) {
            state = State.PASS_THROUGH;
            keepAlive = false;
        } else if (ended) {
            remainingBytes = in.readableBytes();
            state = State.LENGTH;
            head.add(FieldName.CONTENT_LENGTH, Long.toString(remainingBytes));
        } else {
            state = State.CHUNKS;
            head.add(FieldName.TRANSFER_ENCODING, "chunked");
        }

        if (!keepAlive) {
            head.add(FieldName.CONNECTION, "close");
        }
    }

    /**
     * Translates body data.
     *
     * @param encodedHead a buffer holding the head, or null if the head was already forwarded
     */
    private @Nullable ByteBuf body(ByteBuf in, boolean ended, @Nullable ByteBuf encodedHead) {
        int count = in.readableBytes();
        if (state == State.LENGTH) {
            count = (int) Math.min(count, remainingBytes);
            remainingBytes -= count;
        }
        ByteBuf out = encodedHead;
        if (state == State.CHUNKS) {
            out = out == null ? allocator.ioBuffer(count + CHUNK_FRAME_BYTES) : out;
            chunk(in, count, ended, out);
        } else if (out != null) {
            out.writeBytes(in, count);
        } else if (count > 0) {
            out = in.readRetainedSlice(count);
        }
        boolean complete = state == State.LENGTH && remainingBytes == 0;
        if (complete || ended) {
            endsWithConnection = !complete && state != State.CHUNKS;
            release();
        } else {
            in.release();
            pending = null;
        }
        return out == null || out.isReadable() ? out : discard(out);
    }

    private static @Nullable ByteBuf discard(ByteBuf empty) {
        empty.release();
        return null;
    }

    /** RFC 9112 section 7.1. */
    private static void chunk(ByteBuf in, int count, boolean last, ByteBuf out) {
        if (count > 0) {
            ByteBufUtil.writeAscii(out, Integer.toHexString(count) + "\r\n");
            out.writeBytes(in, count);
            ByteBufUtil.writeAscii(out, "\r\n");
        }
        if (last) {
            ByteBufUtil.writeAscii(out, "0\r\n\r\n");
        }
    }
}
