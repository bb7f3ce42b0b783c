package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.expr.facts.CopiedPayload;
import io.aplomb.balancer.expr.facts.Payload;
import io.aplomb.balancer.listener.SessionContext;
import io.aplomb.balancer.model.RetryCondition;
import io.aplomb.balancer.protocol.http2.StreamChannel;
import io.aplomb.balancer.routing.cache.BodyRecorder;
import io.aplomb.balancer.routing.cache.CacheTransaction;
import io.aplomb.balancer.routing.compress.ResponseCompression;
import io.aplomb.balancer.routing.reply.ErrorKind;
import io.aplomb.balancer.routing.rules.ResponsePhases;
import io.aplomb.balancer.routing.rules.Verdict;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.state.Counter;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.balancer.upstream.Dispatch;
import io.aplomb.balancer.upstream.FailedHandshake;
import io.aplomb.base.Check;
import io.aplomb.http.BodyKind;
import io.aplomb.http.BodyReader;
import io.aplomb.http.Compliance;
import io.aplomb.http.Dialect;
import io.aplomb.http.FieldName;
import io.aplomb.http.Framing;
import io.aplomb.http.HeadParser;
import io.aplomb.http.HttpHead;
import io.aplomb.http.HttpMethod;
import io.aplomb.http.Upgrades;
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
    private final Dispatch dispatch;
    private final Stream stream;
    private final HttpHead head;
    private final HeadParser strictParser;
    private final HeadParser relaxedParser;
    private final BodyReader body = new BodyReader();

    private HeadParser parser;
    private boolean headDone;
    private boolean anyByte;
    private boolean over;

    /** Whether chunked framing is removed, for an HTTP/1.0 client. */
    private boolean unchunking;

    /** Present only if the proxy compresses and the client accepts compression. */
    private @Nullable ResponseCompression compression;

    /** Whether the body passes through {@link #compression}. */
    private boolean compressing;

    /** Whether the body is read but dropped, because rules changed the response to one without a body. */
    private boolean discarding;

    /** The rule that is waiting for the body, or null. */
    private Verdict.@Nullable WaitForBody waiting;

    /** Whether a {@code tcp-response content} rule is waiting for the body. */
    private boolean inspecting;

    /** Replaces the server after a cache hit. */
    private @Nullable CachedDownload cached;

    /** Whether the server was asked to close, or announced it in a 1xx response. */
    private boolean closeAsked;

    /** Whether the response is fully sent while the upload or the end of the server's stream is still pending. */
    private boolean early;

    private boolean serverKeeps;
    private boolean clientKeeps;

    ResponseDownload(
            Exchange exchange,
            Dispatch dispatch,
            SessionContext session,
            Stream stream,
            HttpHead head) {
        this.exchange = exchange;
        this.dispatch = dispatch;
        this.stream = stream;
        this.head = head;
        this.strictParser = HeadParser.ofResponses(session.headLimits(), Compliance.STRICT);
        this.relaxedParser = HeadParser.ofResponses(session.headLimits(), Compliance.RELAXED);
        this.parser = strictParser;
    }

    /** Rewrites the request head for the server. */
    void prepare(HttpHead request) {
        compression = ResponseCompression.ofRequest(exchange.session(), stream, request);
        if (stream.ruleState().hasActed()) {
            Framing.restoreFields(request);
        }
        closeAsked = MessageHeads.isClosedByRule(request, stream);
        boolean keep =
                ConnectionModes.keepServers(stream)
                        || stream.backendConfig().http().pretendsKeepAlive();
        MessageHeads.forServer(request, keep && !closeAsked);
    }

    /** Serves the response from the cache instead of a server. */
    void fromCache() {
        cached = new CachedDownload(exchange, stream);
        cached.begin();
    }

    boolean isFromCache() {
        return cached != null;
    }

    /** Releases resources when the exchange ends, successfully or not. */
    void release() {
        early = false;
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
    void begin() {
        parser =
                stream.backendConfig().http().acceptInvalidResponse()
                        ? relaxedParser
                        : strictParser;
        parser.reset();
        headDone = false;
        anyByte = false;
        over = false;
        unchunking = false;
        discarding = false;
        compressing = false;
        serverKeeps = false;
        clientKeeps = false;
    }

    /** Returns whether the client can detect a truncated body from its length or chunks. Otherwise only a reset signals the truncation. */
    boolean isVisiblyCut() {
        return isFromCache()
                || switch (body.kind()) {
                    case LENGTH -> true;
                    case CHUNKED -> !unchunking;
                    case NONE, UNTIL_CLOSE, TUNNEL -> false;
                };
    }

    /** Processes buffered input, after a read from the server or when the client becomes writable. */
    void pump() {
        if (cached != null) {
            cached.pump();
            return;
        }
        ServerConnection server = exchange.server();
        ByteBuf in = server.input();
        if (in != null && early) {
            // The server sent a second response to one request.
            serverKeeps = false;
            finished();
        } else if (in != null && !headDone) {
            anyByte = true;
            readHead(server, in);
        } else if (in != null && inspecting) {
            inspect(server, in, true);
        } else if (in != null && waiting != null) {
            runRules(server, in);
        } else if (in != null) {
            pumpBody(server, in, null);
        }
    }

    /** Reads heads up to the final one. By then the exchange may have ended and this object may serve the next pipelined request, so no state may be touched afterwards. */
    private void readHead(ServerConnection server, ByteBuf in) {
        boolean more = true;
        while (more) {
            more = false;
            switch (parser.parse(in, head)) {
                case NEED_MORE -> {
                    exchange.armTimers();
                    return;
                }
                case ERROR -> {
                    over = true;
                    MalformedHeads.capture(stream, server.server(), parser, in);
                    if (!exchange.retry(RetryCondition.JUNK_RESPONSE, true)) {
                        exchange.answer(ErrorKind.BAD_RESPONSE);
                    }
                }
                case COMPLETE -> more = headComplete(server, in);
            }
        }
    }

    /** Handles a complete head. Returns true if it was an interim response and more input is buffered. */
    private boolean headComplete(ServerConnection server, ByteBuf in) {
        int status = head.status();
        if (status < 200 && status != SWITCHING_PROTOCOLS) {
            closeAsked |= head.hasCloseOption();
            countAnswer();
            forwardInterim();
            server.releaseConsumedInput();
            if (server.input() == null) {
                exchange.armTimers();
                return false;
            }
            return true;
        }
        dispatch.answered(head);
        body.begin(
                Framing.ofResponse(head, stream.requestBuffer().methodToken()),
                Math.max(0, head.contentLength()),
                compliance());
        if (isUnusable(server, in)) {
            over = true;
            exchange.answer(ErrorKind.BAD_RESPONSE);
            return false;
        }
        RetryCondition condition = retryCondition(status);
        if (condition != null) {
            over = true; // set before the retry, which may start synchronously
            if (exchange.retry(condition, true)) {
                return false;
            }
            over = false;
        }
        finalHead(server, in);
        return false;
    }

    private boolean isUnusable(ServerConnection server, ByteBuf in) {
        return head.status() == SWITCHING_PROTOCOLS
                ? !Upgrades.isAgreed(stream.requestBuffer(), head)
                : !server.isStream() && !body.lookAhead(in);
    }

    /** Skips a response that triggers a retry. Returns whether its connection can be reused. */
    boolean skipUnwanted(RetryCondition condition) {
        if (retryCondition(head.status()) != condition) {
            return false;
        }
        ServerConnection server = exchange.server();
        ByteBuf in = Objects.requireNonNullElse(server.input(), Unpooled.EMPTY_BUFFER);

        in.skipBytes(Math.max(0, body.scan(in)));
        server.releaseConsumedInput();
        return body.isFinished()
                && head.isPersistent()
                && !closeAsked
                && !MessageHeads.bindsConnection(head)
                && exchange.upload().isFinished()
                && ConnectionModes.keepServers(stream);
    }

    private void finalHead(ServerConnection server, ByteBuf in) {
        headDone = true;
        boolean late = ContentRules.readResponses(stream);
        if (!late && !passesContentRules(false)) {
            return;
        }
        if (server.isStream()) {
            head.cameByHttp2();
        }
        stream.responseArrived();
        stream.figures().serverStatus(head.status());
        stream.figures().status(head.status());
        ServerRuntime sender = stream.serverRuntime();
        if (sender != null) {
            sender.observer().answered(head.status());
        }
        countAnswer();
        BodyKind kind = body.kind();
        serverKeeps =
                head.isPersistent()
                        && !closeAsked
                        && kind != BodyKind.UNTIL_CLOSE
                        && kind != BodyKind.TUNNEL;
        if (MessageHeads.bindsConnection(head)) {
            server.bindToClient();
            stream.bindToServer();
        }
        server.beforeRules(head);
        HopFields.received(head);
        stream.figures().countHead(head);
        countBody(Math.min(in.readableBytes(), Math.max(0, body.remainingBytes())));
        if (late) {
            exchange.patience()
                    .beginBodyWait(stream.backendConfig().rules().responseInspectDelayMs());
            inspect(server, in, true);
        } else {
            beginRules(server, in);
        }
    }

    private void inspect(ServerConnection server, ByteBuf in, boolean hasTime) {
        Payload content = buffered();
        if (passesContentRules(hasTime && content != null && !content.complete())) {
            beginRules(server, in);
        }
    }

    /** Makes a waiting content rule decide on the data received so far. Returns false if no rule is waiting. */
    boolean endInspection() {
        if (!inspecting) {
            return false;
        }
        ServerConnection server = exchange.server();
        inspect(server, Objects.requireNonNullElse(server.input(), Unpooled.EMPTY_BUFFER), false);
        return true;
    }

    private void beginRules(ServerConnection server, ByteBuf in) {
        if (compression != null) {
            compression.decide(head, body.kind());
        }
        runRules(server, in);
    }

    private void countAnswer() {
        stream.countServer(Counter.REQUESTS);
        stream.countServer(Counter.ofStatus(head.status()));
    }

    private void runRules(ServerConnection server, ByteBuf in) {
        RewriteRoom.share(exchange.session(), head, in.readableBytes());
        Verdict verdict = ResponsePhases.response(stream);
        RewriteRoom.reclaim(head);
        if (verdict instanceof Verdict.WaitForBody wait) {
            if (!wait.equals(waiting)) {
                waiting = wait;
                exchange.patience().beginBodyWait(wait.timeMs());
            }
            exchange.patience().awaitResponseBody();
            return;
        }
        waiting = null;
        if (verdict.goesOn()) {
            forwardHead(server, in, body.kind());
            return;
        }
        over = true;
        stream.responseBody(buffered());
        in.skipBytes(Math.max(0, body.scan(in)));
        server.releaseConsumedInput();
        exchange.replaceResponse(verdict, serverKeeps && body.isFinished());
    }

    /** Returns whether a rule is waiting for the body. */
    boolean isWaiting() {
        return waiting != null || inspecting;
    }

    /** Returns the body received so far, before any of it is forwarded, or null if there is no head yet. */
    @Nullable Payload buffered() {
        if (!headDone || stream.responseHead() == null || !exchange.hasServer()) {
            return null;
        }
        ServerConnection server = exchange.server();
        ByteBuf in = Objects.requireNonNullElse(server.input(), Unpooled.EMPTY_BUFFER);
        BodyReader reader = new BodyReader();
        reader.begin(
                body.kind() == BodyKind.TUNNEL ? BodyKind.NONE : body.kind(),
                Math.max(0, head.contentLength()),
                compliance());
        byte[] octets = BodyWait.unframed(reader, in.duplicate());
        boolean complete =
                reader.isFinished()
                        || reader.violation() != null
                        || server.inputEnded()
                        || in.readableBytes() >= exchange.session().bufferBytes();
        return new CopiedPayload(octets, complete, head.contentLength());
    }

    private boolean passesContentRules(boolean mayWait) {
        ContentRules.Outcome outcome = ContentRules.onResponse(stream, mayWait);
        inspecting = outcome == ContentRules.Outcome.PAUSE;
        if (inspecting) {
            exchange.patience().awaitResponseBody();
            return false;
        }
        over = exchange.endedBy(outcome);
        return !over;
    }

    private Compliance compliance() {
        return stream.backendConfig().http().acceptInvalidResponse()
                ? Compliance.RELAXED
                : Compliance.STRICT;
    }

    private void forwardInterim() {
        HttpHead request = stream.requestHead();
        // A server may send any number of these, which would pile up for a client that does not
        // read.
        if (request != null && request.minorVersion() > 0 && exchange.client().isWritable()) {
            HopFields.received(head);
            stream.figures().countHead(head);
            MessageHeads.forInterim(head);
            MessageHeads.spellForClient(head, stream);
            ByteBuf out = exchange.session().loop().sendBuffer(head.encodedBytes());
            head.encodeTo(out);
            exchange.writeToClient(out);
            exchange.client().flush();
        }
    }

    private void forwardHead(ServerConnection server, ByteBuf in, BodyKind kind) {
        int clientMinor = clientMinorVersion();
        if (stream.frontendConfig().log().logAsap()) {
            stream.figures().headEdited(head);
        }
        server.afterRules(head, stream);
        stream.figures().status(head.status());

        discarding = stream.ruleState().hasActed() && MessageHeads.reframe(head, kind, stream);
        unchunking = kind == BodyKind.CHUNKED && clientMinor == 0;
        if (unchunking) {
            head.remove(FieldName.TRANSFER_ENCODING);
            head.remove(FieldName.TRAILER);
        }
        if (compression != null && !discarding && compression.begin(head)) {
            compressing = true;
            body.keepTrailers();
        }
        clientKeeps =
                exchange.keepsClient()
                        && !endsByClose()
                        && !MessageHeads.isClosedByRule(head, stream);
        if (kind != BodyKind.TUNNEL || head.status() == SWITCHING_PROTOCOLS) {
            MessageHeads.forClient(head, clientKeeps, clientMinor);
        }
        if (!unchunking && !discarding) {
            HopFields.declareChunks(head);
        }
        MessageHeads.spellForClient(head, stream);
        stream.figures().headFollows(head.encodedBytes());
        exchange.session().services().begun(stream);
        exchange.responseBegins();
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
        pumpBody(server, in, out);
        if (kind == BodyKind.TUNNEL && !over) {
            exchange.becomeTunnel();
        }
    }

    /** Returns whether only closing the connection signals the end of the response. */
    private boolean endsByClose() {
        return unchunking || body.kind() == BodyKind.UNTIL_CLOSE || body.kind() == BodyKind.TUNNEL;
    }

    private int clientMinorVersion() {
        HttpHead request = stream.requestHead();
        return request == null ? 1 : request.minorVersion();
    }

    /** Forwards the buffered body data. @param begun a buffer to send first, to which small pieces are appended, or null */
    private void pumpBody(ServerConnection server, ByteBuf in, @Nullable ByteBuf begun) {
        if (compressing) {
            compressBody(server, in, begun);
            return;
        }
        ByteBuf out = begun;
        int from = in.readerIndex();
        ClientConnection client = exchange.client();
        while (in.isReadable() && !body.isFinished()) {
            if (out == null && !client.isWritable()) {
                record(in, from);
                server.pauseReading();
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
            if (out != null && count <= out.maxFastWritableBytes()) {
                out.writeBytes(in, count);
                continue;
            }
            if (out != null) {
                exchange.writeToClient(out);
                out = null;
            }
            exchange.writeToClient(in.readRetainedSlice(count));
        }
        if (out != null) {
            exchange.writeToClient(out);
        }
        bodyPassed(server, in, from);
    }

    /** Compresses and forwards the buffered body data, flushing the compressor so that the client does not wait. */
    private void compressBody(ServerConnection server, ByteBuf in, @Nullable ByteBuf begun) {
        ResponseCompression compressor = Check.present(compression, "compression");
        if (begun != null) {
            exchange.writeToClient(begun);
        } else if (!exchange.client().isWritable()) {
            server.pauseReading();
            exchange.armTimers();
            return;
        }
        int from = in.readerIndex();
        int count = body.nextData(in);
        while (count > 0) {
            compressor.take(in, count);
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
        bodyPassed(server, in, from);
    }

    private void countBody(long unreadBytes) {
        stream.figures()
                .countBody(body.countedBytes(Dialect.HAPROXY, head.majorVersion()) + unreadBytes);
    }

    /** Counts the bytes consumed since the given index and passes them to the cache recorder. */
    private void record(ByteBuf in, int from) {
        countBody(0);
        BodyRecorder recorder = recorder();
        if (recorder != null) {
            recorder.consumed(in, from);
        }
    }

    private @Nullable BodyRecorder recorder() {
        CacheTransaction cache = stream.ruleState().cache();
        return cache == null ? null : cache.recorder();
    }

    @Override
    public long opaqueBytes() {
        return over || compressing || discarding || recorder() != null ? 0 : body.opaqueBytes();
    }

    @Override
    public void skip(int bytes) {
        body.skip(bytes);
        countBody(0);
        stream.figures().written(bytes);
    }

    private void bodyPassed(ServerConnection server, ByteBuf in, int from) {
        record(in, from);
        if (body.isFinished()) {
            if (in.isReadable()) {
                // More than one response to one request: the connection cannot be trusted.
                serverKeeps = false;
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
        over = true;
        exchange.answer(ErrorKind.BAD_RESPONSE_BODY);
    }

    /** Called when the whole response has been sent or a tunnel has ended. */
    private void finished() {
        over = true;
        ServerConnection server = exchange.server();
        if (exchange.upload().isCut(exchange.client())) {
            ErrorKind.CLIENT_ABORTED.record(stream);
        } else if (awaitUpload(server) || awaitEndOfStream(server)) {
            early = true;
            server.resumeReading();
            exchange.armTimers();
            return;
        }
        exchange.responseDone(serverKeeps, clientKeeps);
    }

    /** Returns whether the exchange must continue so that a server that responded early gets the rest of the request. */
    private boolean awaitUpload(ServerConnection server) {
        boolean received = exchange.upload().isFinished();
        boolean goesOn = received ? server.hasUnsent() : mayOutlast(stream.requestBuffer());
        if (!goesOn || endsByClose() || !(server.isQuiet() || (!received && dropsUpload()))) {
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

    /** Returns whether the server has closed and the request body is so short that discarding it is cheaper than closing the client connection. */
    boolean dropsUpload() {
        HttpHead request = stream.requestBuffer();
        return over
                && clientKeeps
                && exchange.server().inputEnded()
                && request.majorVersion() == 1
                && request.contentLength() > 0
                && request.contentLength() <= exchange.session().bufferBytes();
    }

    private boolean awaitEndOfStream(ServerConnection server) {
        return head.majorVersion() == 2 && StreamChannel.awaitEnd(server.channel(), this::finished);
    }

    /** Returns whether the upload may continue after the response. A client that expects 100 and is refused is unlikely to send the body (RFC 9110 section 10.1.1). */
    boolean mayOutlast(HttpHead request) {
        if (isFromCache()) {
            return false;
        }
        ServerConnection server = exchange.server();
        return request.dialect() == Dialect.HAPROXY
                && !(request.expectsContinue() && head.status() >= 300)
                && ServerLease.applicationOf(server.server()) == null;
    }

    /** Returns whether the response is fully sent but the exchange continues. */
    boolean isEarly() {
        return early;
    }

    /** Called when the upload progresses or stops. Returns true if only the upload was pending, after trying to finish the exchange. */
    boolean endsWithUpload() {
        if (!early) {
            return false;
        }
        exchange.server().flush();
        finished();
        return true;
    }

    /** Handles the end of the server's input. */
    void serverEnded() {
        if (early) {
            finished();
            return;
        }
        if (over) {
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
            serverKeeps = false;
            finished();
        } else {
            over = true;
            exchange.answer(ErrorKind.SERVER_ABORTED);
        }
        exchange.client().flush();
    }

    /** Handles the server's end of a tunnel. As in HAProxy, an upgraded connection ends with it, but after CONNECT the client may continue sending. */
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
        over = true;
        if (exchange.retry(RetryCondition.EMPTY_RESPONSE, anyByte)) {
            return;
        }
        if (!anyByte && FailedHandshake.endedLater(stream)) {
            exchange.answer(ErrorKind.CONNECT_FAILED);
        } else if (!anyByte && exchange.lostRace()) {
            exchange.closeSilently(ErrorKind.EMPTY_RESPONSE);
        } else {
            exchange.answer(ErrorKind.EMPTY_RESPONSE);
        }
    }

    private static @Nullable RetryCondition retryCondition(int status) {
        return switch (status) {
            case 401 -> RetryCondition.RESPONSE_401;
            case 403 -> RetryCondition.RESPONSE_403;
            case 404 -> RetryCondition.RESPONSE_404;
            case 408 -> RetryCondition.RESPONSE_408;
            case 425 -> RetryCondition.RESPONSE_425;
            case 500 -> RetryCondition.RESPONSE_500;
            case 501 -> RetryCondition.RESPONSE_501;
            case 502 -> RetryCondition.RESPONSE_502;
            case 503 -> RetryCondition.RESPONSE_503;
            case 504 -> RetryCondition.RESPONSE_504;
            default -> null;
        };
    }
}
