package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.model.NginxLog;
import io.aplomb.balancer.model.NginxScope;
import io.aplomb.balancer.routing.reply.ErrorKind;
import io.aplomb.balancer.routing.stream.NginxRequest;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.http.Framing;
import io.aplomb.http.HttpHead;
import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/**
 * The wait for a whole request body before a server is contacted ({@code proxy_request_buffering}).
 * The server then gets it with a Content-Length. Confined to one event loop.
 */
final class RequestBuffering {
    private final Exchange exchange;
    private final Stream stream;
    private final RequestUpload upload;
    private final Runnable onComplete;
    private @Nullable Spool collecting;

    RequestBuffering(Exchange exchange, Stream stream, RequestUpload upload, Runnable onComplete) {
        this.exchange = exchange;
        this.stream = stream;
        this.upload = upload;
        this.onComplete = onComplete;
    }

    void reset() {
        collecting = null;
    }

    /** Starts reading the body. Returns false if the request can be sent at once. */
    boolean start(NginxRequest nginx) {
        if (!upload.hasBody() || upload.isReceived()) {
            return false;
        }
        ClientConnection client = exchange.client();
        HttpHead head = stream.requestBuffer();
        NginxScope.Buffering limits = nginx.scope().upstream().requests();
        BodyWait.inviteBody(client, head, stream.metrics());
        if (!limits.enabled()
                || upload.hasStarted()
                || (!head.isChunked() && client.bufferedBytes() >= head.contentLength())) {
            return false;
        }
        collecting =
                new Spool(
                        exchange.session().loop(),
                        limits,
                        nginx.clientAddress(),
                        this::onProgress,
                        failure ->
                                nginx.error(
                                        NginxLog.CRITICAL,
                                        "a temporary file failed ("
                                                + failure
                                                + ") while buffering the request body"));
        upload.sendFrom(collecting);
        exchange.enter(ExchangeState.WAITING_FOR_BODY);
        exchange.deadlines().startBodyWait(0);
        collect();
        return true;
    }

    /** Takes the client's input. Returns false if no body is being collected. */
    boolean collect() {
        Spool spool = collecting;
        if (spool == null) {
            return false;
        }
        ClientConnection client = exchange.client();
        for (ByteBuf piece = upload.read(client); piece != null; piece = upload.read(client)) {
            spool.add(piece);
        }
        if (upload.isRefused() || spool.isUnwritable()) {
            collecting = null;
            // With a 5xx status, a client could make a balancer eject this server.
            ErrorKind unwritable =
                    spool.isOverShare() ? ErrorKind.BODY_TOO_LARGE : ErrorKind.INTERNAL;
            exchange.respondWithError(upload.isRefused() ? upload.failure() : unwritable);
        } else if (upload.isReceived()) {
            collecting = null;
            Framing.declare(stream.requestBuffer(), spool.size());
            client.resumeReading();
            exchange.deadlines().endBodyWait();
            onComplete.run();
        } else {
            if (spool.isFull()) {
                client.pauseReading();
            } else {
                client.resumeReading();
            }
            exchange.deadlines().awaitRequestBody();
        }
        return true;
    }

    private void onProgress() {
        ClientConnection client = exchange.client();
        if (!collect()
                && (exchange.state() == ExchangeState.AWAITING_RESPONSE
                        || exchange.state() == ExchangeState.FORWARDING)) {
            exchange.forwarder().serverWritable();
        }
        client.flush();
    }
}
