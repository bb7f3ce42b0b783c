package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.model.Buffering;
import io.aplomb.balancer.routing.reply.ErrorKind;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.http.Framing;
import io.aplomb.http.HttpHead;
import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/**
 * The wait for a whole request body before a server is contacted ({@code proxy_request_buffering},
 * {@code set-buffering}). The server then gets it with a Content-Length. Confined to one event
 * loop.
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
    boolean start() {
        Buffering limits =
                upload.hasBody() && !upload.isReceived() ? BufferingPolicy.ofRequest(stream) : null;
        if (limits == null) {
            return false;
        }
        ClientConnection client = exchange.client();
        HttpHead head = stream.requestBuffer();
        BodyWait.inviteBody(client, head, stream.metrics());
        if (!limits.enabled()
                || upload.hasStarted()
                || (!head.isChunked() && client.bufferedBytes() >= head.contentLength())) {
            return false;
        }
        collecting =
                BufferingPolicy.spool(
                        exchange.session().loop(),
                        limits,
                        stream,
                        "buffering the request body",
                        this::onProgress);
        upload.sendFrom(collecting);
        exchange.enter(ExchangeState.WAITING_FOR_BODY);
        exchange.deadlines().startBodyWait(0);
        collect();
        return true;
    }

    boolean isCollecting() {
        return collecting != null && exchange.state() == ExchangeState.WAITING_FOR_BODY;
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
        // A full disk must not stop all uploads, but a client must not be able to avoid the wait.
        boolean streams = spool.isUnwritable() && !spool.isOverShare() && stream.nginx() == null;
        if (upload.isRefused() || (spool.isUnwritable() && !streams)) {
            collecting = null;
            // With a 5xx status, a client could make a balancer eject this server.
            ErrorKind unwritable =
                    spool.isOverShare() ? ErrorKind.BODY_TOO_LARGE : ErrorKind.INTERNAL;
            exchange.respondWithError(upload.isRefused() ? upload.failure() : unwritable);
        } else if (upload.isReceived() || streams) {
            collecting = null;
            if (upload.isReceived()) {
                Framing.declare(stream.requestBuffer(), spool.size());
            } else {
                upload.streamRest();
            }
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
