package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.expr.facts.Payload;
import io.aplomb.balancer.model.Buffering;
import io.aplomb.balancer.model.RetryCondition;
import io.aplomb.balancer.protocol.http2.StreamChannel;
import io.aplomb.balancer.routing.cache.CacheTransaction;
import io.aplomb.balancer.routing.compress.ResponseCompression;
import io.aplomb.balancer.routing.reply.ErrorKind;
import io.aplomb.balancer.routing.rules.ResponsePhases;
import io.aplomb.balancer.routing.rules.Verdict;
import io.aplomb.balancer.routing.stream.NginxRequest;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.upstream.FailedHandshake;
import io.aplomb.base.Check;
import io.aplomb.http.BodyKind;
import io.aplomb.http.BodyReader;
import io.aplomb.http.Dialect;
import io.aplomb.http.FieldName;
import io.aplomb.http.HttpHead;
import io.aplomb.http.HttpMethod;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reader of a server's response, which it forwards at the pace of the client. */
final class ResponseDownload implements SplicedBody.Source {

    /** Up to this many body bytes are copied into the head's buffer, which saves a write. */
    private static final int COPY_LIMIT_BYTES = 4096;

    private static final int SWITCHING_PROTOCOLS = 101;

    private final Exchange exchange;
    private final Stream stream;
    private final HttpHead head;
    private final ResponseReader reader;
    private final BodyReader body;

    private boolean headDone;
    private boolean ended;

    /** Whether a body of unknown length is sent without chunks, as to an HTTP/1.0 client. */
    private boolean unchunking;

    /** Present only if the proxy compresses and the client accepts compression. */
    private @Nullable ResponseCompression compression;

    /** Whether the body passes through {@link #compression}. */
    private boolean compressing;

    /** Whether the body is discarded, because rules made this a response without a body. */
    private boolean discarding;

    /** The rule that is waiting for the body, or null. */
    private Verdict.@Nullable WaitForBody waiting;

    /** Whether a {@code tcp-response content} rule is waiting for the body. */
    private boolean inspecting;

    /** Replaces the server after a cache hit. */
    private @Nullable CachedDownload cached;

    /** Whether the response is sent but the upload or the server's stream has not ended. */
    private boolean respondedEarly;

    /** Present only for a WebSocket under {@code option close-websockets}. */
    private @Nullable WebSocketDrain webSocket;

    private boolean keepServer;
    private boolean keepClient;

    ResponseDownload(Exchange exchange, ResponseReader reader, Stream stream) {
        this.exchange = exchange;
        this.stream = stream;
        this.head = stream.responseBuffer();
        this.reader = reader;
        this.body = reader.body();
    }

    /** Rewrites the request head for the server. */
    void prepare(HttpHead request) {
        negotiateCompression();
        reader.prepare(request);
    }

    /** Runs once per request, because it may remove Accept-Encoding. */
    private void negotiateCompression() {
        if (compression == null) {
            compression =
                    ResponseCompression.ofRequest(
                            exchange.session(), stream, stream.requestBuffer());
        }
    }

    /** Lets the cache answer instead of a server. */
    void fromCache(CacheTransaction transaction) {
        negotiateCompression();
        cached = new CachedDownload(exchange, transaction, compression);
        cached.start();
    }

    /** Called when the cache leaves the request to a server. */
    void leaveCache() {
        cached = null;
    }

    /** Passes data from the client on to the cache, if that is reading the request body. */
    void clientRead() {
        if (cached != null) {
            cached.clientRead();
        }
    }

    /** Returns whether a tunnel's bytes must be read, so that it cannot be spliced. */
    boolean readsFrames() {
        return webSocket != null;
    }

    boolean isFromCache() {
        return cached != null;
    }

    /** Releases resources when the exchange ends, successfully or not. */
    void release() {
        if (webSocket != null) {
            exchange.session().loop().forget(webSocket);
            webSocket = null;
        }
        respondedEarly = false;
        if (cached != null) {
            cached.release();
            cached = null;
        }
        inspecting = false;
        waiting = null;
        headDone = false;
        if (compression != null) {
            compression.close();
            compression = null;
        }
    }

    /** Resets the state before a request is sent. */
    void start() {
        reader.start();
        headDone = false;

        ended = false;
        unchunking = false;
        discarding = false;
        compressing = false;
        keepServer = false;
        keepClient = false;
    }

    /**
     * Returns whether the client can detect a truncated body from its length or chunks. Otherwise
     * only a reset signals the truncation.
     */
    boolean isTruncationDetectable() {
        return cached != null
                ? cached.isTruncationDetectable()
                : switch (body.kind()) {
                    case LENGTH, CHUNKED -> !unchunking;
                    case NONE, UNTIL_CLOSE, TUNNEL -> false;
                };
    }

    /** Processes buffered input after a server read, or when the client becomes writable. */
    void pump() {
        if (cached != null) {
            cached.pump();
            return;
        }
        ServerConnection server = exchange.server();
        ByteBuf in = server.input();
        if (in != null && respondedEarly) {
            // The server sent a second response to one request.
            keepServer = false;
            finished();
        } else if (in != null && !headDone) {

            readHead(server, in);
        } else if (in != null && inspecting) {
            inspect(server, in, true);
        } else if (in != null && waiting != null) {
            runRules(server, in);
        } else if (in != null) {
            pumpBody(server, in, null);
        }
    }

    /**
     * Reads heads up to the final one. By then the exchange may have ended and this object may
     * serve the next pipelined request, so no state may be touched afterwards.
     */
    private void readHead(ServerConnection server, ByteBuf in) {
        ResponseReader.Result result = reader.readHead(server);
        while (result == ResponseReader.Result.INTERIM) {
            forwardInterim(exchange, head);
            result = reader.readHead(server);
        }
        switch (result) {
            case NEED_MORE, INTERIM -> exchange.armTimers();
            case MALFORMED -> {
                ended = true;
                if (!exchange.forwarder().retry(RetryCondition.JUNK_RESPONSE, true)) {
                    exchange.respondWithError(ErrorKind.BAD_RESPONSE);
                }
            }
            case UNUSABLE -> {
                ended = true;
                exchange.respondWithError(ErrorKind.BAD_RESPONSE);
            }
            case FINAL -> retryOrAccept(server, in);
        }
    }

    private void retryOrAccept(ServerConnection server, ByteBuf in) {
        RetryCondition condition = reader.retryCondition();
        if (condition != null) {
            ended = true; // set before the retry, which may start synchronously
            if (exchange.forwarder().retry(condition, true)) {
                return;
            }
            ended = false;
        }
        finalHead(server, in);
    }

    private void finalHead(ServerConnection server, ByteBuf in) {
        headDone = true;
        boolean inspectsResponse = ContentRules.inspectsResponses(stream);
        if (!inspectsResponse && !passesContentRules(false)) {
            return;
        }
        keepServer = reader.accept(server);
        stream.metrics().countHead(head);
        countBody(Math.min(in.readableBytes(), Math.max(0, body.remainingBytes())));
        if (inspectsResponse) {
            exchange.deadlines()
                    .startBodyWait(stream.backendConfig().rules().responseInspectDelayMs());
            inspect(server, in, true);
        } else {
            startRules(server, in);
        }
    }

    private void inspect(ServerConnection server, ByteBuf in, boolean hasTime) {
        Payload content = buffered();
        if (passesContentRules(hasTime && content != null && !content.complete())) {
            startRules(server, in);
        }
    }

    /** Makes a waiting content rule decide on the data so far. Returns false if none waits. */
    boolean endInspection() {
        if (!inspecting) {
            return false;
        }
        ServerConnection server = exchange.server();
        inspect(server, Objects.requireNonNullElse(server.input(), Unpooled.EMPTY_BUFFER), false);
        return true;
    }

    private void startRules(ServerConnection server, ByteBuf in) {
        if (compression == null && body.kind() == BodyKind.UNTIL_CLOSE && stream.nginx() != null) {
            compression = ResponseCompression.ofNginx(exchange.session(), stream);
        }
        if (compression != null) {
            compression.decide(head, body.kind());
        }
        runRules(server, in);
    }

    private void runRules(ServerConnection server, ByteBuf in) {
        RewriteLimit.reserveForBody(exchange.session(), head, in.readableBytes());
        Verdict verdict = ResponsePhases.response(stream);
        RewriteLimit.restore(head);
        if (verdict instanceof Verdict.WaitForBody wait) {
            if (!wait.equals(waiting)) {
                waiting = wait;
                exchange.deadlines().startBodyWait(wait.timeMs());
            }
            exchange.deadlines().awaitResponseBody();
            return;
        }
        waiting = null;
        if (verdict.continues()) {
            forwardHead(server, in, body.kind());
            return;
        }
        ended = true;
        stream.responseBody(buffered());
        in.skipBytes(Math.max(0, body.scan(in)));
        server.releaseConsumedInput();
        exchange.replaceResponse(verdict, keepServer && body.isFinished());
    }

    /** Returns whether a rule is waiting for the body. */
    boolean isWaiting() {
        return waiting != null || inspecting;
    }

    /** Returns the body received but not yet forwarded, or null before the head arrives. */
    @Nullable Payload buffered() {
        if (cached != null) {
            return cached.buffered();
        }
        if (!headDone || stream.responseHead() == null || !exchange.hasServer()) {
            return null;
        }
        return reader.buffered(exchange.server());
    }

    private boolean passesContentRules(boolean mayWait) {
        ContentRules.Outcome outcome = ContentRules.onResponse(stream, mayWait);
        inspecting = outcome == ContentRules.Outcome.PAUSE;
        if (inspecting) {
            exchange.deadlines().awaitResponseBody();
            return false;
        }
        ended = exchange.endedBy(outcome);
        return !ended;
    }

    /** Sends a 1xx response to the client. */
    static void forwardInterim(Exchange exchange, HttpHead head) {
        Stream stream = exchange.stream();
        HttpHead request = stream.requestHead();
        // A server may send any number of these, which would pile up for a client that does not
        // read.
        if (request != null && request.minorVersion() > 0 && exchange.client().isWritable()) {
            HopFields.afterReceive(head);
            stream.metrics().countHead(head);
            MessageHeads.forInterim(head);
            MessageHeads.adjustCaseForClient(head, stream);
            ByteBuf out = exchange.session().loop().sendBuffer(head.encodedBytes());
            head.encodeTo(out);
            exchange.writeToClient(out);
            exchange.client().flush();
        }
    }

    private void forwardHead(ServerConnection server, ByteBuf in, BodyKind kind) {
        int clientMinor = clientMinorVersion();
        if (stream.frontendConfig().log().logAsap()) {
            stream.metrics().headEdited(head);
        }
        server.afterRules(head, stream);
        stream.metrics().status(head.status());

        discarding = stream.ruleState().hasActed() && MessageHeads.reframe(head, kind, stream);
        unchunking =
                kind == BodyKind.CHUNKED && (clientMinor == 0 || NginxHeads.forbidsChunks(stream));
        if (unchunking) {
            head.remove(FieldName.TRANSFER_ENCODING);
            head.remove(FieldName.TRAILER);
        }
        if (compression != null && !discarding && compression.begin(head)) {
            compressing = true;
            body.keepTrailers();
            unchunking = !compression.isChunked();
        }
        keepClient =
                exchange.keepsClient()
                        && !endsByClose()
                        && !MessageHeads.isClosedByRule(head, stream);
        if (kind != BodyKind.TUNNEL || head.status() == SWITCHING_PROTOCOLS) {
            MessageHeads.forClient(head, keepClient, clientMinor);
        }
        NginxRequest nginx = stream.nginx();
        if (nginx != null && keepClient) {
            nginx.announceKeepAlive(head);
        }
        if (!unchunking && !discarding) {
            HopFields.declareChunks(head);
        }
        MessageHeads.adjustCaseForClient(head, stream);
        stream.metrics().headFollows(head.encodedBytes());
        exchange.session().services().responseStarted(stream);
        exchange.responseStarting();
        if (discarding) {
            StreamChannel.skipBody(exchange.client().channel());
        }
        if (head.majorVersion() == 2) {
            StreamChannel.relay(server.channel(), exchange.client().channel());
        }
        int extra = Math.min(in.readableBytes(), COPY_LIMIT_BYTES);
        ByteBuf out = exchange.session().loop().sendBuffer(head.encodedBytes() + extra);
        head.encodeTo(out);
        if (body.opaqueBytes() > in.readableBytes() && kind != BodyKind.TUNNEL) {
            SplicedBody.ofResponse(this, exchange, stream);
        }
        if (kind == BodyKind.TUNNEL && head.status() == SWITCHING_PROTOCOLS) {
            webSocket = WebSocketDrain.start(exchange);
        }
        pumpBody(server, in, out);
        if (kind == BodyKind.TUNNEL && !ended) {
            exchange.forwarder().becomeTunnel();
        }
    }

    /** Returns whether only closing the connection signals the end of the response. */
    private boolean endsByClose() {
        return unchunking
                || (body.kind() == BodyKind.UNTIL_CLOSE && !compressing)
                || body.kind() == BodyKind.TUNNEL;
    }

    private int clientMinorVersion() {
        HttpHead request = stream.requestHead();
        return request == null ? 1 : request.minorVersion();
    }

    /**
     * Forwards the buffered body data.
     *
     * @param encodedHead a buffer to send first, to which small pieces are appended, or null
     */
    private void pumpBody(ServerConnection server, ByteBuf in, @Nullable ByteBuf encodedHead) {
        if (compressing) {
            compressBody(server, in, encodedHead);
            return;
        }
        ByteBuf out = encodedHead;

        ClientConnection client = exchange.client();
        while (in.isReadable() && !body.isFinished()) {
            if (out == null && !client.isWritable()) {
                countBody(0);
                awaitClient(server);
                exchange.armTimers();
                return;
            }
            int count = unchunking ? body.nextData(in) : body.scan(in);
            if (count == BodyReader.ERROR) {
                fail(out);
                return;
            }
            if (count == 0) {
                break;
            }
            if (discarding) {
                in.skipBytes(count);
                continue;
            }
            if (out != null && webSocket == null && count <= out.maxFastWritableBytes()) {
                out.writeBytes(in, count);
                continue;
            }
            if (out != null) {
                exchange.writeToClient(out);
                out = null;
            }
            if (webSocket == null) {
                exchange.writeToClient(in.readRetainedSlice(count));
            } else {
                webSocket.forward(in, count);
            }
        }
        if (out != null) {
            exchange.writeToClient(out);
        }
        bodyForwarded(server, in);
    }

    /** Compresses, flushes and forwards the buffered data, so that the client does not wait. */
    private void compressBody(ServerConnection server, ByteBuf in, @Nullable ByteBuf encodedHead) {
        ResponseCompression compressor = Check.present(compression, "compression");
        if (encodedHead != null) {
            exchange.writeToClient(encodedHead);
        } else if (!exchange.client().isWritable()) {
            awaitClient(server);
            exchange.armTimers();
            return;
        }

        int count = body.nextData(in);
        while (count > 0) {
            compressor.compress(in, count);
            count = body.nextData(in);
        }
        if (count == BodyReader.ERROR) {
            fail(compressor.flush());
            return;
        }
        ByteBuf out = body.isFinished() ? compressor.finish(body.trailers()) : compressor.flush();
        if (out != null) {
            exchange.writeToClient(out);
        }
        bodyForwarded(server, in);
    }

    /** Stops forwarding until the client is writable. With buffering, the server need not wait. */
    private void awaitClient(ServerConnection server) {
        NginxRequest nginx = stream.nginx();
        Buffering limits =
                nginx != null ? nginx.responseBuffering() : BufferingPolicy.ofResponse(stream);
        server.pauseReading(body.kind() == BodyKind.TUNNEL ? null : limits, stream);
    }

    private void countBody(long unreadBytes) {
        stream.metrics()
                .countBody(body.countedBytes(Dialect.HAPROXY, head.majorVersion()) + unreadBytes);
    }

    @Override
    public long opaqueBytes() {
        return ended || compressing || discarding ? 0 : body.opaqueBytes();
    }

    @Override
    public void skip(int bytes) {
        body.skip(bytes);
        countBody(0);
        stream.metrics().written(bytes);
    }

    private void bodyForwarded(ServerConnection server, ByteBuf in) {
        countBody(0);
        if (body.isFinished()) {
            if (in.isReadable()) {
                // More than one response to one request: the connection cannot be trusted.
                keepServer = false;
            }
            server.releaseConsumedInput();
            finished();
            return;
        }
        server.releaseConsumedInput();
        if (server.inputEnded()) {
            serverEnded();
            return;
        }
        server.resumeReading();
        exchange.armTimers();
    }

    private void fail(@Nullable ByteBuf out) {
        if (out != null) {
            exchange.writeToClient(out);
        }
        ended = true;
        exchange.respondWithError(ErrorKind.BAD_RESPONSE_BODY);
    }

    /** Called when the whole response has been sent or a tunnel has ended. */
    private void finished() {
        ended = true;
        ServerConnection server = exchange.server();
        if (exchange.upload().isTruncated(exchange.client())) {
            ErrorKind.CLIENT_ABORTED.record(stream);
        } else if (awaitUpload(server) || awaitEndOfStream(server)) {
            respondedEarly = true;
            server.resumeReading();
            exchange.armTimers();
            return;
        }
        exchange.responseDone(keepServer, keepClient);
    }

    /**
     * Returns whether the exchange must continue so that a server that responded early gets the
     * rest of the request.
     */
    private boolean awaitUpload(ServerConnection server) {
        boolean received = exchange.upload().isFinished();
        boolean uploadContinues =
                received ? server.hasUnsent() : mayUploadAfterResponse(stream.requestBuffer());
        if (!uploadContinues
                || endsByClose()
                || !(server.isOpenAndDrained() || (!received && dropsUpload()))) {
            return false;
        }
        // The server may parse the rest of the body as a request, and the next request as part of
        // that.
        server.makePrivate();
        if (received) {
            server.whenSent(this::endsWithUpload);
        }
        return true;
    }

    /**
     * Returns whether the server has closed and the request body is so short that discarding it is
     * cheaper than closing the client connection.
     */
    boolean dropsUpload() {
        HttpHead request = stream.requestBuffer();
        return ended
                && keepClient
                && exchange.server().inputEnded()
                && request.majorVersion() == 1
                && request.contentLength() > 0
                && request.contentLength() <= exchange.session().bufferBytes();
    }

    private boolean awaitEndOfStream(ServerConnection server) {
        return head.majorVersion() == 2 && StreamChannel.awaitEnd(server.channel(), this::finished);
    }

    /**
     * Returns whether the upload may continue after the response. A client that expects 100 and is
     * refused is unlikely to send the body (RFC 9110 section 10.1.1).
     */
    boolean mayUploadAfterResponse(HttpHead request) {
        if (isFromCache()) {
            return false;
        }
        ServerConnection server = exchange.server();
        return request.dialect() == Dialect.HAPROXY
                && !(request.expectsContinue() && head.status() >= 300)
                && ServerLease.applicationOf(server.server()) == null;
    }

    /** Returns whether the response is fully sent but the exchange continues. */
    boolean hasRespondedEarly() {
        return respondedEarly;
    }

    /**
     * Called when the upload progresses or stops. Returns true if only the upload was pending,
     * after trying to finish the exchange.
     */
    boolean endsWithUpload() {
        if (!respondedEarly) {
            return false;
        }
        exchange.server().flush();
        finished();
        return true;
    }

    /** Handles the end of the server's input. */
    void serverEnded() {
        if (respondedEarly) {
            finished();
            return;
        }
        if (ended) {
            return;
        }
        ServerConnection server = exchange.server();
        ByteBuf rest = server.input();
        if (isWaiting()) {
            pump();
            exchange.client().flush();
            return;
        }
        if (headDone && rest != null && rest.isReadable()) {
            // Data read before the end is still waiting for the client.
            return;
        }
        if (!headDone) {
            endedBeforeHead();
        } else if (body.kind() == BodyKind.TUNNEL) {
            tunnelEnded(server);
        } else if (body.isCompleteAtClose()) {
            if (compressing && body.kind() == BodyKind.UNTIL_CLOSE) {
                exchange.writeToClient(Check.present(compression, "compression").finish(""));
            }
            keepServer = false;
            finished();
        } else {
            ended = true;
            exchange.respondWithError(ErrorKind.SERVER_ABORTED);
        }
        exchange.client().flush();
    }

    /**
     * Handles the server's end of a tunnel. As in HAProxy, an upgraded connection ends with it, but
     * after CONNECT the client may continue sending.
     */
    private void tunnelEnded(ServerConnection server) {
        ClientConnection client = exchange.client();
        boolean upgraded = stream.requestBuffer().methodToken() != HttpMethod.CONNECT;
        if (client.inputEnded() ? !server.isFinishing() : upgraded && !server.hasUnsent()) {
            finished();
        } else {
            client.finishSending();
            exchange.armTimers();
        }
    }

    private void endedBeforeHead() {
        ended = true;
        boolean receivedAnyByte = reader.hasReceived();
        if (exchange.forwarder().retry(RetryCondition.EMPTY_RESPONSE, receivedAnyByte)) {
            return;
        }
        if (!receivedAnyByte && FailedHandshake.isCertificateRejected(stream)) {
            exchange.respondWithError(ErrorKind.CONNECT_FAILED);
        } else if (!receivedAnyByte && exchange.forwarder().racedWithServerClose()) {
            exchange.closeSilently(ErrorKind.EMPTY_RESPONSE);
        } else {
            exchange.respondWithError(ErrorKind.EMPTY_RESPONSE);
        }
    }
}
