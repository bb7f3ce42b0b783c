package io.aplomb.balancer.protocol.fastcgi;

import io.aplomb.http.BodyKind;
import io.aplomb.http.BodyReader;
import io.aplomb.http.Compliance;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Puts one request after the other into records. An application has to know how long a body is
 * before it gets it (RFC 3875 section 4.1.2), so that one in chunks is kept until it is whole.
 */
final class RequestRecords {

    /** What may be kept of a body in chunks: enough for forms and calls of an API. */
    static final int MOST_KEPT_BYTES = 1 << 20;

    private static final int FRAMES_BYTES = 64;

    private final ByteBufAllocator allocator;
    private final Consumer<ByteBuf> out;
    private final BodyReader body = new BodyReader();
    private @Nullable FastCgiRequest waiting;
    private @Nullable ByteBuf kept;
    private int id;
    private boolean shared;
    private boolean ended = true;

    /**
     * @param out takes what is to be sent, and the reference to it
     */
    RequestRecords(ByteBufAllocator allocator, Consumer<ByteBuf> out) {
        this.allocator = allocator;
        this.out = out;
    }

    /** The one request that follows has this number on a connection which others use too. */
    void share(int number) {
        id = number - 1;
        shared = true;
    }

    /** Begins a request, which takes over the reference to its parameters. */
    void begin(FastCgiRequest request) {
        release();
        // Each has a number of its own: what is still said about a former one is known by it.
        id = id % Records.MOST_CONTENT_BYTES + 1;
        ended = false;
        body.begin(request.body(), request.length(), Compliance.RELAXED);
        if (request.body() == BodyKind.CHUNKED) {
            waiting = request;
            kept = allocator.ioBuffer();
        } else {
            open(request, request.body() == BodyKind.LENGTH ? request.length() : 0);
            endIfComplete();
        }
    }

    /** The number of the request begun last. */
    int id() {
        return id;
    }

    /**
     * Sends a part of the body; the reference to it stays the caller's.
     *
     * @return false when the body has to be kept and is too long for that
     */
    boolean pass(ByteBuf in) {
        if (ended) {
            return true;
        }
        int count = body.nextData(in);
        while (count > 0) {
            if (kept == null) {
                send(in.readRetainedSlice(count));
            } else if (kept.readableBytes() + count > MOST_KEPT_BYTES) {
                release();
                return false;
            } else {
                kept.writeBytes(in, count);
            }
            count = body.nextData(in);
        }
        endIfComplete();
        return true;
    }

    /** Tells the application that nobody waits for its answer. */
    void abort() {
        if (waiting == null) {
            ByteBuf record = allocator.ioBuffer(Records.HEADER_BYTES);
            Records.header(record, Records.ABORT_REQUEST, id, 0);
            out.accept(record);
        }
        release();
    }

    /** Forgets what is kept; nothing more of the request is sent. */
    void release() {
        if (waiting != null) {
            waiting.parameters().release();
            waiting = null;
        }
        if (kept != null) {
            kept.release();
            kept = null;
        }
        ended = true;
    }

    private void open(FastCgiRequest request, long length) {
        ByteBuf parameters = request.parameters();
        Records.pair(parameters, RequestParameters.CONTENT_LENGTH, Long.toString(length));
        ByteBuf head = allocator.ioBuffer(parameters.readableBytes() + FRAMES_BYTES);
        Records.begin(head, id, shared || request.keeps());
        Records.parameters(head, id, parameters);
        parameters.release();
        out.accept(head);
    }

    private void endIfComplete() {
        if (!body.isFinished()) {
            return;
        }
        ByteBuf whole = kept;
        FastCgiRequest request = waiting;
        kept = null;
        waiting = null;
        if (request != null && whole != null) {
            open(request, whole.readableBytes());
            send(whole);
        }
        ByteBuf end = allocator.ioBuffer(Records.HEADER_BYTES);
        Records.header(end, Records.STDIN, id, 0);
        out.accept(end);
        ended = true;
    }

    /** Takes over the reference. */
    private void send(ByteBuf data) {
        while (data.isReadable()) {
            int count = Math.min(data.readableBytes(), Records.MOST_CONTENT_BYTES);
            ByteBuf header = allocator.ioBuffer(Records.HEADER_BYTES);
            Records.header(header, Records.STDIN, id, count);
            out.accept(header);
            out.accept(data.readRetainedSlice(count));
        }
        data.release();
    }
}
