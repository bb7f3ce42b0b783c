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
 * Puts the answers of an application (RFC 3875 section 6) into the form of HTTP/1.1, one after the
 * other. Their first line is missing: a Status field tells the status, or a Location field alone
 * that it is a redirect.
 */
final class ResponseText {

    /** What no HTTP/1.1 response begins with: whoever reads it knows the answer for malformed. */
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
    private boolean keeps;
    private @Nullable ByteBuf pending;

    /** What is pending is a buffer of our own, to which more can be added. */
    private boolean growing;

    private Form form = Form.HEAD;

    /** Octets of the body still to come, for {@link Form#LENGTH}. */
    private long left;

    private boolean endsWithConnection;
    private boolean addedFraming;

    /** How far an answer is, and how its body is told to end. */
    private enum Form {
        /** Its head is not complete. */
        HEAD,
        /** Its length is known. */
        LENGTH,
        /** In chunks made here. */
        CHUNKS,
        /**
         * It brought a framing of its own, which may be wrong: its end is that of the connection.
         */
        AS_IT_IS,
        /** All of it was passed on, or is too little to go on with. */
        DONE
    }

    ResponseText(ByteBufAllocator allocator, HeadLimits limits) {
        this.allocator = allocator;
        this.parser = HeadParser.ofResponses(limits, Compliance.RELAXED);
        this.head = new HttpHead(limits);
    }

    /**
     * Begins an answer.
     *
     * @param keeps whether another one may follow on the connection
     */
    void begin(HttpMethod requestMethod, boolean mayKeep) {
        release();
        method = requestMethod;
        keeps = mayKeep;
        form = Form.HEAD;
        endsWithConnection = false;
        addedFraming = false;
        parser.reset();
        pending = allocator.ioBuffer().writeBytes(FIRST_LINE);
        growing = true;
    }

    /** Takes what has come, and the reference to it. */
    void take(ByteBuf data) {
        if (form == Form.DONE) {
            data.release();
        } else if (pending == null) {
            pending = data;
            growing = false;
        } else {
            growing(pending).writeBytes(data);
            data.release();
        }
    }

    private ByteBuf growing(ByteBuf waiting) {
        if (growing) {
            return waiting;
        }
        ByteBuf own = allocator.ioBuffer(2 * waiting.readableBytes()).writeBytes(waiting);
        waiting.release();
        pending = own;
        growing = true;
        return own;
    }

    /** Whether nothing more will be passed on. */
    boolean isDone() {
        return form == Form.DONE;
    }

    /** Whether only the connection's end tells that the answer is over, or that it is cut. */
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
        form = Form.DONE;
    }

    /**
     * What can be passed on of all that was taken.
     *
     * @param ended whether that was all
     * @return null for nothing; {@link #MALFORMED} for an answer that is none
     */
    @Nullable ByteBuf next(boolean ended) {
        ByteBuf in = pending == null ? Unpooled.EMPTY_BUFFER : pending;
        return switch (form) {
            case DONE -> null;
            case LENGTH, CHUNKS, AS_IT_IS -> body(in, ended, null);
            case HEAD ->
                    switch (parser.parse(in, head)) {
                        case NEED_MORE -> ended ? malformed() : null;
                        case ERROR -> malformed();
                        case COMPLETE -> hasStatus() ? first(in, ended) : malformed();
                    };
        };
    }

    private ByteBuf malformed() {
        release();
        endsWithConnection = true;
        return ByteBufUtil.writeAscii(allocator, MALFORMED);
    }

    private @Nullable ByteBuf first(ByteBuf in, boolean ended) {
        frame(in, ended);
        ByteBuf out = allocator.ioBuffer(head.encodedBytes() + in.readableBytes());
        head.encodeTo(out);
        return body(in, ended, out);
    }

    /** Reads the status; false for one that is no final status. */
    private boolean hasStatus() {
        String told = head.firstValue(STATUS).strip();
        int status = head.contains(FieldName.LOCATION) ? FOUND : OK;
        String reason = StatusText.of(status);
        if (!told.isEmpty()) {
            String digits = told.substring(0, Math.min(STATUS_DIGITS, told.length()));
            status = digits.matches("[2-9][0-9]{2}") ? Integer.parseInt(digits) : 0;
            reason = told.substring(digits.length()).strip();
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
            left = 0;
            form = Form.LENGTH;
        } else if (kind == BodyKind.LENGTH) {
            left = head.contentLength();
            form = Form.LENGTH;
        } else if (head.hasTransferEncoding()) {
            form = Form.AS_IT_IS;
            keeps = false;
        } else if (ended) {
            left = in.readableBytes();
            form = Form.LENGTH;
            head.add(FieldName.CONTENT_LENGTH, Long.toString(left));
        } else {
            form = Form.CHUNKS;
            head.add(FieldName.TRANSFER_ENCODING, "chunked");
        }

        if (!keeps) {
            head.add(FieldName.CONNECTION, "close");
        }
    }

    /**
     * @param begun a buffer with the head, null when that was passed on before
     */
    private @Nullable ByteBuf body(ByteBuf in, boolean ended, @Nullable ByteBuf begun) {
        int count = in.readableBytes();
        if (form == Form.LENGTH) {
            count = (int) Math.min(count, left);
            left -= count;
        }
        ByteBuf out = begun;
        if (form == Form.CHUNKS) {
            out = out == null ? allocator.ioBuffer(count + CHUNK_FRAME_BYTES) : out;
            chunk(in, count, ended, out);
        } else if (out != null) {
            out.writeBytes(in, count);
        } else if (count > 0) {
            out = in.readRetainedSlice(count);
        }
        boolean complete = form == Form.LENGTH && left == 0;
        if (complete || ended) {
            endsWithConnection = !complete && form != Form.CHUNKS;
            release();
        } else {
            in.release();
            pending = null;
        }
        return out == null || out.isReadable() ? out : nothing(out);
    }

    private static @Nullable ByteBuf nothing(ByteBuf empty) {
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
