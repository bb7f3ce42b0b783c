package io.aplomb.balancer.protocol.http2;

import io.aplomb.balancer.listener.EndOfOutput;
import io.aplomb.http.BodyKind;
import io.aplomb.http.HttpHead;
import io.aplomb.http.HttpMethod;
import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http2.Http2Error;
import org.jspecify.annotations.Nullable;

/**
 * HTTP/2 stream to a server. Its handler writes a {@link StreamRequest} and the body, and reads the
 * response.
 */
final class ServerStream extends FramedStream {

    private final ServerMultiplexer connection;
    private HttpMethod method = HttpMethod.OTHER;

    /** Fields to add to a 2xx response to an upgrade; null for other requests. */
    private @Nullable String upgradeFields;

    private @Nullable Runnable afterEnd;

    ServerStream(ServerMultiplexer connection, StreamChannel channel) {
        super(connection, channel);
        this.connection = connection;
    }

    // ---- the request

    void sendRequest(StreamRequest request) {
        HttpHead head = request.head();
        upgradeFields = head.isUpgrade() ? ResponseTranslation.upgradeFieldsFor(head) : null;
        method = head.isUpgrade() ? HttpMethod.CONNECT : head.methodToken();
        open(connection.nextStreamId());
        if (head.isUpgrade() && !connection.offersUpgrades()) {
            connection.withdraw(this);
            return;
        }
        connection
                .encoder()
                .request(
                        head,
                        source() instanceof ClientStream client && client.isSchemeHttp()
                                ? "http"
                                : "https");
        sendHead(method == HttpMethod.CONNECT ? BodyKind.TUNNEL : request.body(), request.length());
    }

    @Override
    boolean send(Object message) {
        if (message == EndOfOutput.INSTANCE) {
            sendEnd();
            return true;
        }
        return sendBody((ByteBuf) message);
    }

    // ---- the response

    @Override
    boolean readHead(FieldBlock fields, boolean end) {
        int status = ResponseTranslation.status(fields);
        if (status < 0) {
            ResponseTranslation.writeMalformed(incoming().buffer(0));
            return false;
        }
        BodyKind body = status < 200 ? null : ResponseTranslation.body(fields, status, method);
        ByteBuf out = incoming().buffer(fields.textBytes());
        if (body == BodyKind.TUNNEL && upgradeFields != null) {
            ResponseTranslation.writeUpgrade(fields, upgradeFields, out);
        } else {
            ResponseTranslation.write(fields, out);
        }
        if (body == null) {
            out.writeShort(FieldBlock.CRLF);
        } else {
            incoming().startBody(body, fields.contentLength());
        }
        return true;
    }

    /**
     * Also waits after a HEAD request, because a proxy that converted it to GET ends the stream
     * only after skipping the body.
     */
    @Override
    boolean awaitsEndStream() {
        return super.awaitsEndStream()
                || (method == HttpMethod.HEAD && !isClosed() && !incoming().isEnded());
    }

    /** See {@link StreamChannel#awaitEnd}. */
    boolean awaitEnd(Runnable task) {
        afterEnd = awaitsEndStream() ? task : null;
        return afterEnd != null;
    }

    @Override
    void deliver() {
        super.deliver();
        Runnable task = afterEnd;
        if (task != null && incoming().isEnded() && channel().isOpen()) {
            afterEnd = null;
            task.run();
        }
    }

    // ---- closing

    /**
     * Drops further output. The handler still reads the received data, whose framing shows whether
     * it is complete.
     */
    @Override
    void onAborted() {
        shutDownInput();
        channel().resumeWriting();
    }

    @Override
    void onAbandoned() {
        boolean endsWithServer = upgradeFields != null || !incoming().isTunnel();
        if (method == HttpMethod.CONNECT && incoming().isEnded() && endsWithServer) {
            sendEnd(); // ends an upgrade or a refused tunnel
        }
        reset(Http2Error.CANCEL);
    }
}
