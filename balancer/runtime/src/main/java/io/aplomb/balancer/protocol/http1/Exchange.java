package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.listener.ByteAccounting;
import io.aplomb.balancer.listener.RuleWait;
import io.aplomb.balancer.listener.SessionContext;
import io.aplomb.balancer.listener.SessionView;
import io.aplomb.balancer.model.Proxy;
import io.aplomb.balancer.model.RetryCondition;
import io.aplomb.balancer.protocol.http2.StreamChannel;
import io.aplomb.balancer.routing.cache.CacheTransaction;
import io.aplomb.balancer.routing.compress.PageCompression;
import io.aplomb.balancer.routing.reply.ErrorKind;
import io.aplomb.balancer.routing.reply.PreparedReply;
import io.aplomb.balancer.routing.reply.Replies;
import io.aplomb.balancer.routing.rules.InternalRedirects;
import io.aplomb.balancer.routing.rules.Verdict;
import io.aplomb.balancer.routing.rules.Verdict.Plain;
import io.aplomb.balancer.routing.stream.NginxRequest;
import io.aplomb.balancer.routing.stream.RulePause;
import io.aplomb.balancer.routing.stream.RuleState;
import io.aplomb.balancer.routing.stream.SiteState;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.routing.stream.StreamMetrics;
import io.aplomb.balancer.routing.stream.Termination.Phase;
import io.aplomb.balancer.state.Counter;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.balancer.transport.Deadline;
import io.aplomb.balancer.transport.Loop;
import io.aplomb.balancer.transport.SilentDrop;
import io.aplomb.base.Check;
import io.aplomb.http.BodyKind;
import io.aplomb.http.Compliance;
import io.aplomb.http.HttpHead;
import io.aplomb.http.HtxSizes;
import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/**
 * State machine for one request and its response: rules, server selection, forwarding in both
 * directions, and logging. Reused by any client of the same loop and configuration (see {@link
 * SpareExchanges}). Confined to one event loop.
 *
 * <pre>
 *  IDLE -> RULES <-> WAITING_FOR_BODY, PAUSED
 *            |  \--> TARPIT --------------------> (answered) -> IDLE
 *            |  \--> AWAITING_CACHE -----------+
 *            |                                 |
 *            v                                 v
 *        DISPATCHING -> AWAITING_RESPONSE -> FORWARDING -> IDLE
 *            ^               |
 *            +---- retry ----+
 * </pre>
 */
final class Exchange {

    /** Status for a session that is shut down while waiting for the server. */
    private static final int BAD_GATEWAY = 502;

    private final SessionContext session;
    private final Loop loop;
    private final Stream stream;
    private final RequestUpload upload;
    private final RequestForwarder forwarder;
    private final ResponseDownload download;
    private final BodyWait bodyWait;
    private final RequestRules rules;
    private final RuleWait ruleWait;
    private final ExchangeTimeouts timeouts;
    private final ExchangeDeadlines deadlines;
    private final ByteAccounting byteAccounting = new ByteAccounting();
    private final Deadline deadline =
            new Deadline() {
                @Override
                protected void expired(long nowMs) {
                    onTimeout();
                }

                @Override
                protected void failed(Throwable bug) {
                    client.context().pipeline().fireExceptionCaught(bug);
                }
            };

    /** The current or most recent client. */
    @SuppressWarnings("NullAway.Init") // set by lendTo before any use
    private ClientConnection client;

    private ExchangeState state = ExchangeState.IDLE;

    private @Nullable Verdict tarpitted;
    private boolean unreadBodyLeft;

    Exchange(SessionContext session, Stream stream) {
        this.session = session;
        this.loop = session.loop();
        this.stream = stream;

        this.upload = new RequestUpload(session.bufferBytes());
        this.forwarder = new RequestForwarder(this, session, stream, upload);
        this.download = forwarder.download();
        this.timeouts = new ExchangeTimeouts(stream);
        this.deadlines =
                new ExchangeDeadlines(loop, stream, timeouts, upload, forwarder.lease(), deadline);
        this.bodyWait = new BodyWait(session.headLimits().maxHeadBytes());
        this.rules = new RequestRules(this, stream, download, bodyWait);
        this.ruleWait = new RuleWait(session, stream, this::continueAfterPause);
    }

    /** Assigns this idle exchange to a client for its next request. */
    void lendTo(ClientConnection borrower) {
        client = borrower;
        // A request rejected at its head starts no body and would otherwise count the previous
        // one.
        upload.start(BodyKind.NONE, 0, Compliance.STRICT);
    }

    /** Returns whether no state of the last request remains, so that another client can use it. */
    boolean isClean() {
        return state == ExchangeState.IDLE && upload.isFinished();
    }

    Stream stream() {
        return stream;
    }

    SessionContext session() {
        return session;
    }

    ClientConnection client() {
        return client;
    }

    ServerConnection server() {
        return Check.present(forwarder.lease().connection(), "server connection");
    }

    boolean hasServer() {
        return forwarder.lease().connection() != null;
    }

    ExchangeState state() {
        return state;
    }

    void enter(ExchangeState next) {
        state = next;
    }

    RequestForwarder forwarder() {
        return forwarder;
    }

    RequestRules rules() {
        return rules;
    }

    RequestUpload upload() {
        return upload;
    }

    private HttpHead request() {
        return Check.present(stream.requestHead(), "request head");
    }

    // ---- the request

    /** Starts the exchange once the request head is complete and the upload is initialized. */
    void start(boolean first) {
        forwarder.start(first);
        unreadBodyLeft = false;

        stream.requestArrived();
        stream.startTask(loop.runQueue(), client.channel());
        rules.start();
        HttpHead head = request();
        StreamMetrics metrics = stream.metrics();
        metrics.requestNumber(stream.environment().nextRequestNumber());
        HopFields.afterReceive(head);
        metrics.addFromClient(HtxSizes.countedBytes(head));

        runRules();
    }

    private void runRules() {
        state = ExchangeState.RULES;
        Verdict verdict = rules.run();
        if (verdict == null) {
            respondWithError(ErrorKind.NO_BACKEND);
        } else {
            apply(verdict);
        }
    }

    /** Ends the exchange if the response content rules demand it. Returns false if they do not. */
    boolean endedBy(ContentRules.Outcome outcome) {
        switch (outcome) {
            case PASS, PAUSE -> {
                return false;
            }

            case CLOSE -> reply(PreparedReply.SILENT_CLOSE);
            case DROP -> silentDrop();
            case NO_RESPONSE -> respondWithError(ErrorKind.EMPTY_RESPONSE);
        }
        return true;
    }

    void apply(Verdict verdict) {
        client.requireRate(stream.ruleState().minRate());
        EarlyHintsSender.send(this, stream);
        switch (verdict) {
            case Plain.PAUSE -> pause();
            case Plain.CONTINUE, Plain.ALLOW -> {
                SiteState site = stream.ruleState().site();
                if (site != null && site.isBodyDropped()) {
                    upload.abandon(client, stream);
                }
                if (!upload.limit(stream.ruleState().maxBodyBytes())) {
                    respondWithError(ErrorKind.BODY_TOO_LARGE);
                    return;
                }
                CacheTransaction cache = stream.ruleState().cache();
                if (cache != null && cache.takesOver()) {
                    askCache(cache);
                } else {
                    forwarder.dispatch();
                }
            }
            case Plain.CLOSE -> {
                StreamChannel.rejectOnClose(client.channel());
                reply(verdict);
            }
            case Plain.MALFORMED, Plain.FAILED -> reply(verdict);
            case Verdict.WaitForBody(long timeMs, long atLeast) -> waitForBody(timeMs, atLeast);
            case Verdict.Tarpit _ -> {
                state = ExchangeState.TARPIT;
                tarpitted = verdict;
                loop.armIn(deadline, timeouts.tarpitMs());
            }
            case Plain.DROP -> silentDrop();
            case Verdict.Statistics(Proxy proxy) -> statistics(proxy);
            case Verdict.Cached _ -> askCache(Check.present(stream.ruleState().cache(), "cache"));
            case Verdict.File(var content) -> askCache(new FileTransaction(content, loop));
            case Verdict.Metrics(boolean stub) ->
                    sendPage(session.services().metrics(stream, stub, mayKeepClient()));
            case Verdict.Deny _,
                    Verdict.Return _,
                    Verdict.Redirect _,
                    Verdict.ServerRedirect _,
                    Verdict.Authenticate _,
                    Verdict.Monitor _ ->
                    reply(verdict);
        }
    }

    /** Serves the statistics page. The rules have already waited for any form body. */
    private void statistics(Proxy proxy) {
        upload.discard(client);
        sendPage(session.services().statistics(proxy, stream, mayKeepClient()));
    }

    private void askCache(CacheTransaction cache) {
        state = ExchangeState.AWAITING_CACHE;
        download.fromCache(cache);
    }

    /** Sends a request that the cache declined to a server. */
    void bypassCache() {
        download.leaveCache();
        forwarder.dispatch();
    }

    /** Answers with the error page for a fetch's failure, which is already counted. */
    void respondWithFetchError(int status) {
        if (failedAsNginx(status)) {
            return;
        }
        upload.discard(client);
        reply(Replies.error(status, stream, mayKeepClient()));
    }

    private void sendPage(PreparedReply page) {
        reply(PageCompression.of(page, session, stream));
    }

    private void waitForBody(long timeMs, long atLeastBytes) {
        bodyWait.start(client, request(), stream.metrics(), atLeastBytes);
        if (bodyWait.isEnough(client, upload, request(), atLeastBytes)) {
            continueWithBody();
            return;
        }
        state = ExchangeState.WAITING_FOR_BODY;

        deadlines.startBodyWait(timeMs);
        deadlines.awaitRequestBody();
    }

    private void continueWithBody() {
        if (!upload.hasValidStart(client.input())) {
            respondWithError(ErrorKind.BAD_REQUEST);
            return;
        }
        loop.disarm(deadline);
        stream.timers().requestDone(loop.nowNs());
        stream.requestBody(bodyWait.payload(client, upload, request()));

        runRules();
    }

    private void pause() {
        state = ExchangeState.PAUSED;
        RuleState decisions = stream.ruleState();
        SiteState site = decisions.site();
        if (site != null && site.takeRestart()) {
            leaveBackend(site);
            decisions.pause(RulePause.nextTurn());
        } else if (decisions.pause() instanceof RulePause.Subrequest request) {
            decisions.pause(Subrequest.pause(client.entryPoint(), stream, request));
        }
        ruleWait.start();
    }

    /** Undoes the forwarding of a request that is redirected internally after it was sent. */
    private void leaveBackend(SiteState site) {
        if (!site.isBodyDropped()
                && upload.hasBody()
                && (download.isFromCache() || !upload.prepareReplay(request()))) {
            site.loseBody();
        }
        forwarder.releaseServer(false);
        forwarder.start(true);
        loop.disarm(deadline);
        download.release();
        rules.leaveBackend();
        stream.leaveBackend();
    }

    /** Answers a server's failure as nginx.conf demands. Returns false if that does not apply. */
    private boolean failedAsNginx(int status) {
        SiteState site = stream.ruleState().site();
        if (site == null || !InternalRedirects.isGatewayError(status)) {
            return false;
        }
        apply(InternalRedirects.afterFailure(status, stream, site));
        return true;
    }

    private void continueAfterPause() {
        runRules();
        client.flush();
    }

    private void silentDrop() {
        SilentDrop.onClose(client.channel());
        finishLog();
        client.reset();
    }

    // ---- locally generated responses

    /** Returns whether the client connection may stay open after a locally generated response. */
    private boolean mayKeepClient() {
        return clientWantsKeep() && upload.isFinished();
    }

    private boolean clientWantsKeep() {
        NginxRequest nginx = stream.nginx();
        return request().isPersistent()
                && (nginx == null || nginx.keepsClient())
                && ConnectionModes.keepClients(stream)
                && !session.isStopping()
                && !client.mustClose();
    }

    /** Ends the exchange with an error response, or aborts it if a response has already started. */
    void respondWithError(ErrorKind kind) {
        if (state == ExchangeState.FORWARDING) {
            abandon(kind);
            return;
        }
        if (stream.ruleState().site() != null && InternalRedirects.isGatewayError(kind.status())) {
            kind.record(stream);
            failedAsNginx(
                    kind == ErrorKind.CONNECT_TIMEOUT
                            ? ErrorKind.RESPONSE_TIMEOUT.status()
                            : kind.status());
            return;
        }
        upload.discard(client);
        reply(kind.recordAndReply(stream, stream.requestHead() != null && mayKeepClient()));
    }

    /** Sends the reply of a verdict, which may read the buffered body before it is discarded. */
    private void reply(Verdict verdict) {
        if (!upload.isFinished()) {
            stream.requestBody(stream.requestBody());
            upload.discard(client);
        }
        PreparedReply page = Replies.of(verdict, stream, mayKeepClient());
        reply(stream.nginx() == null ? page : PageCompression.of(page, session, stream));
    }

    void reply(PreparedReply reply) {
        forwarder.releaseServer(false);
        if (reply.status() >= 0) {
            stream.metrics().status(reply.status());
        }
        byte[] bytes = reply.bytes();
        if (bytes.length > 0) {
            stream.metrics().headFollows(reply.headBytes());
            ByteBuf out = loop.sendBuffer(bytes.length).writeBytes(bytes);
            writeToClient(out);
        }
        unreadBodyLeft = !upload.isFinished();
        finish(!reply.close());
    }

    /** Aborts a partly sent response in a way that lets the client detect the truncation. */
    private void abandon(ErrorKind kind) {
        kind.record(stream);
        forwarder.releaseServer(false);
        finishLog();
        if (download.isTruncationDetectable()) {
            client.flush();
            client.closeTruncated();
        } else {
            client.reset();
        }
    }

    /** Returns whether the client may still be sending an unread body or further requests. */
    boolean clientMayStillSend() {
        HttpHead head = stream.requestHead();
        return unreadBodyLeft || head == null || head.isPersistent();
    }

    // ---- client events

    /** Handles client data received during the exchange. */
    void clientRead() {
        switch (state) {
            case WAITING_FOR_BODY -> {
                if (forwarder.collectBody()) {
                    return;
                } else if (bodyWait.isEnough(client, upload, request(), bodyWait.atLeastBytes())) {
                    continueWithBody();
                } else {
                    deadlines.awaitRequestBody();
                }
            }
            case AWAITING_RESPONSE, AWAITING_CACHE, FORWARDING -> {
                forwarder.pumpUpload();
                download.clientRead();
            }
            case PAUSED -> ruleWait.onInput();
            case IDLE, RULES, TARPIT, DISPATCHING -> {}
        }
        if (client.bufferedBytes() >= session.bufferBytes()) {
            client.pauseReading();
        }
    }

    void clientReadComplete() {
        if (hasServer()) {
            server().flush();
        }
    }

    /** Handles the end of the client's input. The client may still be reading. */
    void clientEnded() {
        switch (state) {
            case WAITING_FOR_BODY -> {
                rules.bodyAborted();
                abortWith(ErrorKind.REQUEST_ABORTED);
            }
            case PAUSED -> {
                if (!(stream.ruleState().pause() instanceof RulePause.Task)
                        || upload.isTruncated(client)) {
                    abortWith(ErrorKind.REQUEST_ABORTED);
                }
            }
            case TARPIT -> onTimeout();
            case DISPATCHING -> {
                if (upload.isTruncated(client) || stream.backendConfig().http().abortOnClose()) {
                    abortWith(forwarder.progress().clientAbortError());
                }
            }
            case AWAITING_RESPONSE, AWAITING_CACHE -> {
                boolean cut = upload.isTruncated(client);
                if ((cut && request().majorVersion() == 1)
                        || (stream.nginx() != null
                                && stream.backendConfig().http().abortOnClose())) {
                    abortWith(ErrorKind.CLIENT_ABORTED);
                } else if (cut || stream.backendConfig().http().abortOnClose()) {
                    respondWithError(ErrorKind.RESPONSE_ABORTED);
                }
            }
            case FORWARDING -> {
                if (upload.isTunnel()) {
                    forwarder.endTunnelInput();
                } else if (upload.isTruncated(client)
                        ? !download.endsWithUpload()
                        : stream.backendConfig().http().abortOnClose()
                                || BufferingPolicy.sendsEvents(stream)) {
                    abortWith(ErrorKind.CLIENT_ABORTED);
                }
            }
            case IDLE, RULES -> {}
        }
    }

    /** Handles a broken client connection. */
    void clientLost() {
        abortWith(state.clientAbortError(forwarder.progress(), stream));
    }

    void abortWith(ErrorKind kind) {
        if (state == ExchangeState.IDLE) {
            return;
        }
        kind.record(stream);
        forwarder.releaseServer(false);
        finishLog();
        client.abort();
    }

    /** Ends the exchange on a command or server state change, with an error page if possible. */
    void shutDown(ErrorKind reason) {
        switch (state) {
            case IDLE -> {}
            case RULES, WAITING_FOR_BODY, PAUSED, TARPIT -> abortWith(reason);
            case DISPATCHING -> {
                if (forwarder.progress().phase() == Phase.QUEUE) {
                    reason.recordAt(Phase.QUEUE, stream);
                }
                abortWith(reason);
            }
            case AWAITING_RESPONSE, AWAITING_CACHE -> {
                reason.recordAt(Phase.HEADERS, stream);
                upload.discard(client);
                reply(Replies.error(BAD_GATEWAY, stream, mayKeepClient()));
                client.flush();
            }
            case FORWARDING -> {
                reason.recordAt(Phase.DATA, stream);
                abandon(reason);
            }
        }
    }

    /** Aborts the exchange without a response, at process shutdown. */
    void kill() {
        abortWith(ErrorKind.KILLED);
    }

    void clientWritable() {
        if (state == ExchangeState.FORWARDING && (hasServer() || download.isFromCache())) {
            download.pump();
            client.flush();
        }
    }

    /** Returns whether the server or the buffering is waiting for more of the request body. */
    boolean awaitsBody() {
        return (state == ExchangeState.AWAITING_RESPONSE
                        || download.hasRespondedEarly()
                        || forwarder.isCollectingBody())
                && !upload.isReceived();
    }

    void clientTimedOut() {
        switch (state) {
            case AWAITING_RESPONSE, AWAITING_CACHE, DISPATCHING ->
                    respondWithError(ErrorKind.BODY_TIMEOUT);
            case FORWARDING -> abandon(ErrorKind.CLIENT_TIMEOUT);
            case WAITING_FOR_BODY -> {
                if (forwarder.isCollectingBody()) {
                    onTimeout();
                }
            }
            case IDLE, RULES, PAUSED, TARPIT -> {}
        }
    }

    // ---- callbacks from the download

    /** Called just before the response head is sent. */
    void responseStarting() {
        state = ExchangeState.FORWARDING;
        upload.stopRecording();
        if (BufferingPolicy.ofResponse(stream) != null) {
            client.limitUnsent(stream.responseBuffer().contentLength());
        }
    }

    boolean keepsClient() {
        return clientWantsKeep()
                && (upload.isFinished() || download.mayUploadAfterResponse(request()));
    }

    void writeToClient(ByteBuf bytes) {
        stream.metrics().written(bytes.readableBytes());
        client.write(bytes);
    }

    /** Ends without a response, which makes a client on a keep-alive connection retry. */
    void closeSilently(ErrorKind kind) {
        kind.record(stream);
        forwarder.releaseServer(false);
        unreadBodyLeft = false;
        finish(false);
    }

    /** Discards the server's response and applies the verdict instead. */
    void replaceResponse(Verdict verdict, boolean serverMayStay) {
        forwarder.releaseServer(
                serverMayStay && upload.isFinished() && ConnectionModes.keepServers(stream));
        apply(verdict);
    }

    /** Called when the response is complete. */
    void responseDone(boolean serverMayStay, boolean clientMayStay) {
        boolean uploaded = upload.isFinished();
        unreadBodyLeft = !uploaded;
        boolean keep = serverMayStay && uploaded && ConnectionModes.keepServers(stream);
        if (!keep && hasServer() && !upload.hasBody()) {
            server().avoidTimeWait();
        }
        forwarder.releaseServer(keep);
        finish(clientMayStay && uploaded);
    }

    private void finish(boolean keepClient) {
        finishLog();
        client.exchangeDone(keepClient);
    }

    /** Resets and logs the exchange, leaving the client connection untouched. */
    void finishLog() {
        state = ExchangeState.IDLE;
        loop.disarm(deadline);
        ruleWait.cancel();
        client.disarm();
        upload.count(stream);
        upload.end();

        download.release();

        tarpitted = null;
        stream.timers().ended(loop.nowNs());
        byteAccounting.close(stream);
        byteAccounting.countResponse(stream);
        stream.countFrontend(Counter.ENDED_REQUESTS);
        rules.end();
        // After leaving the backend: as in HAProxy, the logged counts exclude this request.
        session.services().log(stream);
    }

    // ---- introspection

    /** Returns the request number, or -1 if idle. */
    long number() {
        return state == ExchangeState.IDLE ? -1 : stream.metrics().requestCounter();
    }

    /** Returns a snapshot of the exchange, or null if idle. */
    @Nullable SessionView view(SessionView.Side clientSide) {
        return state == ExchangeState.IDLE
                ? null
                : SessionView.of(
                        stream,
                        forwarder.progress(),
                        clientSide,
                        forwarder.lease().view(loop.remainingMs(deadline)));
    }

    // ---- time

    void armTimers() {
        byteAccounting.progress(stream);
        if (!download.isWaiting()) {
            deadlines.arm(client, state);
        }
    }

    ExchangeDeadlines deadlines() {
        return deadlines;
    }

    private void onTimeout() {
        switch (state) {
            case WAITING_FOR_BODY -> {
                stream.timers().forgetRequest();
                respondWithError(ErrorKind.BODY_WAIT_TIMEOUT);
            }
            case TARPIT -> {
                Verdict verdict = Check.present(tarpitted, "tarpitted verdict");
                tarpitted = null;
                reply(verdict);
                client.flush();
            }
            case AWAITING_RESPONSE -> {
                if (download.endInspection()) {
                    client.flush();
                } else if (download.isWaiting()) {
                    respondWithError(ErrorKind.RESPONSE_WAIT_TIMEOUT);
                    client.flush();
                } else if (!forwarder.retry(RetryCondition.RESPONSE_TIMEOUT, false)) {
                    respondWithError(ErrorKind.RESPONSE_TIMEOUT);
                    client.flush();
                }
            }
            case FORWARDING -> abandon(deadlines.transferTimeout(client));
            case IDLE, RULES, PAUSED, DISPATCHING, AWAITING_CACHE -> {}
        }
    }

    /** Releases resources after the client connection and any active exchange have ended. */
    void dispose() {
        loop.forget(deadline);
        ruleWait.close();
        forwarder.releaseServer(false);
        forwarder.progress().close();
        upload.end();
    }

    /** Selects a server again if the request is still connecting to the given one. */
    void reselectIfAwaiting(ServerRuntime server) {
        forwarder.progress().reselectIfAwaiting(server);
    }
}
