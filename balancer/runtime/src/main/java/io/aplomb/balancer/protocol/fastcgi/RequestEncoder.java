package io.aplomb.balancer.protocol.fastcgi;

import io.aplomb.http.BodyKind;
import io.aplomb.http.BodyReader;
import io.aplomb.http.Compliance;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Encoder of successive requests into FastCGI records. The application needs the body length in
 * advance (RFC 3875 section 4.1.2), so a chunked body is buffered until it is complete.
 */
final class RequestEncoder {

    /** Maximum size of a buffered chunked body; enough for forms and API calls. */
    static final int MAX_BUFFERED_BYTES = 1 << 20;

    private static final int FRAMES_BYTES = 64;

    private final ByteBufAllocator allocator;
    private final Consumer<ByteBuf> out;
    private final BodyReader body = new BodyReader();
    private @Nullable FastCgiRequest waiting;
    private @Nullable ByteBuf buffered;
    private int id;
    private boolean shared;
    private boolean ended = true;

    /**
     * Creates an encoder.
     *
     * @param out receives the buffers to send and takes ownership of them
     */
    RequestEncoder(ByteBufAllocator allocator, Consumer<ByteBuf> out) {
        this.allocator = allocator;
        this.out = out;
    }

    /** Sets the id of the single request that follows, on a multiplexed connection. */
    void share(int number) {
        id = number - 1;
        shared = true;
    }

    /** Starts a request and takes ownership of its parameters. */
    void start(FastCgiRequest request) {
        release();
        // A new id for each request lets the reader recognize late records of an earlier one.
        id = id % FastCgiRecords.MAX_CONTENT_BYTES + 1;
        ended = false;
        body.start(request.body(), request.length(), Compliance.RELAXED);
        if (request.body() == BodyKind.CHUNKED) {
            waiting = request;
            buffered = allocator.ioBuffer();
        } else {
            open(
                    request,
                    request.body() == BodyKind.LENGTH
                            ? request.length()
                            : Math.min(0, request.length()));
            endIfComplete();
        }
    }

    /** Returns the id of the current request. */
    int id() {
        return id;
    }

    /**
     * Sends part of the body. The caller keeps ownership of the buffer.
     *
     * @return false if the body must be buffered and exceeds the limit
     */
    boolean writeBody(ByteBuf in) {
        if (ended) {
            return true;
        }
        int count = body.nextData(in);
        while (count > 0) {
            if (buffered == null) {
                send(in.readRetainedSlice(count));
            } else if (buffered.readableBytes() + count > MAX_BUFFERED_BYTES) {
                release();
                return false;
            } else {
                buffered.writeBytes(in, count);
            }
            count = body.nextData(in);
        }
        endIfComplete();
        return true;
    }

    /** Sends ABORT_REQUEST if the request has been sent, and discards the rest of it. */
    void abort() {
        if (waiting == null) {
            ByteBuf record = allocator.ioBuffer(FastCgiRecords.HEADER_BYTES);
            FastCgiRecords.header(record, FastCgiRecords.ABORT_REQUEST, id, 0);
            out.accept(record);
        }
        release();
    }

    /** Releases buffered data. Nothing more of the request is sent. */
    void release() {
        if (waiting != null) {
            waiting.parameters().release();
            waiting = null;
        }
        if (buffered != null) {
            buffered.release();
            buffered = null;
        }
        ended = true;
    }

    private void open(FastCgiRequest request, long length) {
        ByteBuf parameters = request.parameters();
        FastCgiRecords.pair(
                parameters,
                RequestParameters.CONTENT_LENGTH,
                length < 0 ? "" : Long.toString(length));
        ByteBuf head = allocator.ioBuffer(parameters.readableBytes() + FRAMES_BYTES);
        FastCgiRecords.beginRequest(head, id, shared || request.keepAlive());
        FastCgiRecords.parameters(head, id, parameters);
        parameters.release();
        out.accept(head);
    }

    private void endIfComplete() {
        if (!body.isFinished()) {
            return;
        }
        ByteBuf completeBody = buffered;
        FastCgiRequest request = waiting;
        buffered = null;
        waiting = null;
        if (request != null && completeBody != null) {
            open(request, completeBody.readableBytes());
            send(completeBody);
        }
        ByteBuf end = allocator.ioBuffer(FastCgiRecords.HEADER_BYTES);
        FastCgiRecords.header(end, FastCgiRecords.STDIN, id, 0);
        out.accept(end);
        ended = true;
    }

    /** Sends body data and takes ownership of the buffer. */
    private void send(ByteBuf data) {
        while (data.isReadable()) {
            int count = Math.min(data.readableBytes(), FastCgiRecords.MAX_CONTENT_BYTES);
            ByteBuf header = allocator.ioBuffer(FastCgiRecords.HEADER_BYTES);
            FastCgiRecords.header(header, FastCgiRecords.STDIN, id, count);
            out.accept(header);
            out.accept(data.readRetainedSlice(count));
        }
        data.release();
    }
}
