package io.aplomb.balancer.protocol.http2;

import io.aplomb.balancer.listener.EndOfOutput;
import io.aplomb.http.BodyKind;
import io.aplomb.http.Framing;
import io.aplomb.http.HttpHead;
import io.aplomb.http.HttpMethod;
import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http.HttpScheme;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.util.ReferenceCountUtil;

/** HTTP/2 stream opened by a client. Its handler reads the request and writes the response. */
final class ClientStream extends FramedStream {

    private final Http2ClientConnection connection;
    private HttpMethod method = HttpMethod.OTHER;
    private boolean rejected;
    private boolean schemeHttp;
    private boolean bodySkipped;

    /** Whether the request cannot be expressed in HTTP/1.1, so that the handler gets none of it. */
    private boolean untranslatable;

    /** Whether the handler has finished and would treat further input as a new request. */
    private boolean done;

    /** Whether the head was accepted without a stream error. */
    private boolean accepted;

    /** Whether the channel stays open only to limit the wait for the client's END_STREAM. */
    private boolean closesChannel;

    ClientStream(Http2ClientConnection connection, StreamChannel channel) {
        super(connection, channel);
        this.connection = connection;
    }

    void rejectOnClose() {
        rejected = true;
    }

    /**
     * Returns whether {@code :scheme} is http, which the translated request does not show if it has
     * no authority.
     */
    boolean isSchemeHttp() {
        return schemeHttp;
    }

    // ---- the request

    @Override
    void onHeaders(FieldBlock fields, boolean end) throws Http2Exception {
        super.onHeaders(fields, end);
        accepted = true;
        if (untranslatable && !isClosed()) {
            channel()
                    .pipeline()
                    .fireUserEventTriggered(BadRequest.ANSWER)
                    .fireChannelReadComplete();
        }
    }

    @Override
    boolean readHead(FieldBlock fields, boolean end) {
        if (!RequestTranslation.isWellFormed(fields)) {
            return false;
        }
        method = RequestTranslation.method(fields);
        schemeHttp = HttpScheme.HTTP.name().equals(fields.get(FieldBlock.Pseudo.SCHEME));
        untranslatable = !RequestTranslation.fitsRequestLine(fields);
        if (!untranslatable) {
            RequestTranslation.write(fields, incoming().buffer(fields.textBytes()));
        }
        incoming().startBody(RequestTranslation.body(fields, end), fields.contentLength());
        return true;
    }

    @Override
    boolean mayDeliver() {
        return !done && !untranslatable && (!connection.isClosing() || isDraining());
    }

    /**
     * Returns whether both messages are complete but the handler is still forwarding the request to
     * a server that responded early. That does not require the client connection.
     */
    boolean isDraining() {
        return !done && isEndSent() && incoming().isEnded();
    }

    // ---- the response

    @Override
    boolean send(Object message) {
        if (message instanceof ByteBuf bytes) {
            return sendHeads(bytes) && sendBody(bytes);
        }
        switch ((EndOfOutput) message) {
            case INSTANCE -> sendEnd();
            case MALFORMED -> super.fail(Http2Error.PROTOCOL_ERROR);
            case REUSABLE -> release();
        }
        return true;
    }

    void skipBody() {
        bodySkipped = true;
    }

    @Override
    boolean delaysEndStream() {
        FramedStream source = source();
        return source == null
                ? bodySkipped
                : source.awaitsEndStream() || (bodySkipped && !relaysHeadOnly());
    }

    /**
     * Sends the response heads, each of which arrives in one buffer. Returns false if they must
     * wait.
     */
    private boolean sendHeads(ByteBuf bytes) {
        while (!isHeadSent() && !isClosed() && bytes.isReadable()) {
            if (!connection.isWritable()) {
                connection.enqueue(this);
                return false;
            }
            HttpHead head = connection.parseResponse(bytes);
            if (head == null) {
                reset(Http2Error.INTERNAL_ERROR);
                return true;
            }
            connection.encoder().response(head);
            BodyKind kind = Framing.ofResponse(head, method);
            if (head.status() < 200 && kind != BodyKind.TUNNEL) {
                connection.writer().headers(id(), connection.encoder(), false);
            } else {
                // gRPC signals errors with a head that ends the stream.
                boolean empty =
                        relaysHeadOnly()
                                && bytes.readableBytes() == IncomingMessage.LAST_CHUNK_BYTES;
                sendHead(empty ? BodyKind.NONE : kind, head.contentLength());
            }
        }
        return true;
    }

    // ---- closing

    /**
     * Records that the handler wrote {@link EndOfOutput#REUSABLE}, which may be queued behind the
     * response.
     */
    void handlerDone() {
        done = true;
    }

    /** Frees the channel after the whole response is sent, unless the client has not finished. */
    private void release() {
        sendEnd();
        ReferenceCountUtil.release(incoming().take());
        if (isClosed()) {
            connection.keepChannelOf(this);
        } else if (!isEndSent() || !incoming().lacksOnlyEnd()) {
            channel().abort();
        } else {
            closesChannel = true;
        }
    }

    @Override
    void close() {
        super.close();
        if (closesChannel) {
            channel().abort();
        }
    }

    /** Resets the stream. A request that the handler has not seen is still logged and counted. */
    @Override
    void fail(Http2Error error) {
        if (error == Http2Error.PROTOCOL_ERROR && !accepted) {
            channel().pipeline().fireUserEventTriggered(BadRequest.RESET);
        }
        super.fail(error);
    }

    @Override
    void onAborted() {
        if (accepted && !done) {
            channel().pipeline().fireUserEventTriggered(BadRequest.ABORTED);
        }
        channel().abort();
    }

    @Override
    void onAbandoned() {
        if (rejected) {
            reset(Http2Error.ENHANCE_YOUR_CALM);
            connection.fail(Http2Error.ENHANCE_YOUR_CALM);
        } else if (isEndSent()) {
            // RFC 9113 section 8.1: the response is complete and the rest of the request is not
            // needed.
            reset(Http2Error.NO_ERROR);
        } else {
            reset(isHeadSent() ? Http2Error.INTERNAL_ERROR : Http2Error.CANCEL);
        }
    }
}
