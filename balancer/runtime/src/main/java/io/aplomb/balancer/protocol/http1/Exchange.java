package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.listener.ByteAccounting;
import io.aplomb.balancer.listener.RuleWait;
import io.aplomb.balancer.listener.SessionContext;
import io.aplomb.balancer.listener.SessionView;
import io.aplomb.balancer.model.Proxy;
import io.aplomb.balancer.model.RetryCondition;
import io.aplomb.balancer.protocol.http2.StreamChannel;
import io.aplomb.balancer.routing.compress.PageCompression;
import io.aplomb.balancer.routing.reply.ErrorKind;
import io.aplomb.balancer.routing.reply.PreparedReply;
import io.aplomb.balancer.routing.reply.Replies;
import io.aplomb.balancer.routing.rules.RequestPhases;
import io.aplomb.balancer.routing.rules.Verdict;
import io.aplomb.balancer.routing.rules.Verdict.Plain;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.routing.stream.StreamMetrics;
import io.aplomb.balancer.routing.stream.Termination.Phase;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.Counter;
import io.aplomb.balancer.state.ServerRequest;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.balancer.transport.Deadline;
import io.aplomb.balancer.transport.Loop;
import io.aplomb.balancer.transport.RunQueue;
import io.aplomb.balancer.transport.SilentDrop;
import io.aplomb.balancer.upstream.BalancingKey;
import io.aplomb.balancer.upstream.Dispatch;
import io.aplomb.balancer.upstream.FailedHandshake;
import io.aplomb.balancer.upstream.mirror.RequestCopy;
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
 *            v
 *        DISPATCHING -> AWAITING_RESPONSE -> FORWARDING -> IDLE
 *            ^               |
 *            +---- retry ----+
 * </pre>
 */
final class Exchange implements Dispatch.Owner {

    /** Status for a session that is shut down while waiting for the server. */
    private static final int BAD_GATEWAY = 502;

    private final SessionContext session;
    private final Loop loop;
    private final Stream stream;
    private final Dispatch dispatch;
    private final RequestUpload upload;
    private final ResponseDownload download;
    private final BodyWait bodyWait;
    private final RequestRules rules;
    private final RuleWait ruleWait;
    private final ExchangeTimeouts timeouts;
    private final ExchangeDeadlines deadlines;
    private final ByteAccounting byteAccounting = new ByteAccounting();
    private final ServerLease lease;
    private final Deadline deadline =
            new Deadline() {
                @Override
                protected void expired(long nowMs) {
                    onTimeout();
                }
            };

    /** The current or most recent client. */
    @SuppressWarnings("NullAway.Init") // set by lendTo before any use
    private ClientConnection client;

    private ExchangeState state = ExchangeState.IDLE;

    private @Nullable Verdict tarpitted;
    private boolean firstOnConnection;
    private boolean unreadBodyLeft;

    /** Whether the request head has been rewritten for the server. */
    private boolean headPrepared;

    Exchange(SessionContext session, Stream stream) {
        this.session = session;
        this.loop = session.loop();
        this.stream = stream;
        this.dispatch =
                new Dispatch(loop, stream, session.newServerRequest(), session.services(), this);
        this.upload = new RequestUpload(session.bufferBytes());
        this.download =
                new ResponseDownload(this, dispatch, session, stream, stream.responseBuffer());
        this.lease = new ServerLease(this, session, stream);
        this.timeouts = new ExchangeTimeouts(stream);
        this.deadlines = new ExchangeDeadlines(loop, stream, timeouts, upload, lease, deadline);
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
        return Check.present(lease.connection(), "server connection");
    }

    boolean hasServer() {
        return lease.connection() != null;
    }

    ExchangeState state() {
        return state;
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
        firstOnConnection = first;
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

    private void apply(Verdict verdict) {
        client.requireRate(stream.ruleState().minRate());
        EarlyHintsSender.send(this, stream);
        switch (verdict) {
            case Plain.PAUSE -> pause();
            case Plain.CONTINUE, Plain.ALLOW -> {
                if (!upload.limit(stream.ruleState().maxBodyBytes())) {
                    respondWithError(ErrorKind.BODY_TOO_LARGE);
                    return;
                }
                state = ExchangeState.DISPATCHING;
                dispatch.start(Check.present(stream.backendRuntime(), "backend"));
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
            case Verdict.Cached _ -> download.fromCache();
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
        ruleWait.start();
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
        return request().isPersistent()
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
        upload.discard(client);
        reply(kind.recordAndReply(stream, stream.requestHead() != null && mayKeepClient()));
    }

    /** Sends the reply of a verdict, which may read the buffered body before it is discarded. */
    private void reply(Verdict verdict) {
        if (!upload.isFinished()) {
            stream.requestBody(stream.requestBody());
            upload.discard(client);
        }
        reply(Replies.of(verdict, stream, mayKeepClient()));
    }

    void reply(PreparedReply reply) {
        releaseServer(false);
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
        releaseServer(false);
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
                if (bodyWait.isEnough(client, upload, request(), bodyWait.atLeastBytes())) {
                    continueWithBody();
                } else {
                    deadlines.awaitRequestBody();
                }
            }
            case AWAITING_RESPONSE, FORWARDING -> pumpUpload();
            case PAUSED -> ruleWait.onInput();
            case IDLE, RULES, TARPIT, DISPATCHING -> {}
        }
        if (client.bufferedBytes() >= session.bufferBytes()) {
            client.pauseReading();
        }
    }

    void clientReadComplete() {
        if (lease.connection() != null) {
            server().flush();
        }
    }

    private void pumpUpload() {
        if (lease.connection() == null || (upload.isFinished() && !upload.isTunnel())) {
            return;
        }
        if (download.dropsUpload()) {
            upload.discard(client);
        }
        if (!upload.pump(client, server())) {
            respondWithError(upload.failure());
            // A server event triggered this call, so no client read completion will flush.
            client.flush();
            return;
        }
        upload.count(stream);
        if (upload.isTruncated(client)) {
            abortWith(ErrorKind.CLIENT_ABORTED);
        } else if (!download.endsWithUpload()) {
            armTimers();
        }
    }

    /** Handles the end of the client's input. The client may still be reading. */
    void clientEnded() {
        switch (state) {
            case WAITING_FOR_BODY -> {
                rules.bodyAborted();
                abortWith(ErrorKind.REQUEST_ABORTED);
            }
            case PAUSED -> abortWith(ErrorKind.REQUEST_ABORTED);
            case TARPIT -> onTimeout();
            case DISPATCHING -> {
                if (upload.isTruncated(client) || stream.backendConfig().http().abortOnClose()) {
                    abortWith(dispatch.clientAbortError());
                }
            }
            case AWAITING_RESPONSE -> {
                boolean cut = upload.isTruncated(client);
                if (cut && request().majorVersion() == 1) {
                    abortWith(ErrorKind.CLIENT_ABORTED);
                } else if (cut || stream.backendConfig().http().abortOnClose()) {
                    respondWithError(ErrorKind.RESPONSE_ABORTED);
                }
            }
            case FORWARDING -> {
                if (upload.isTunnel()) {
                    endTunnelInput();
                } else if (upload.isTruncated(client)
                        ? !download.endsWithUpload()
                        : stream.backendConfig().http().abortOnClose()) {
                    abortWith(ErrorKind.CLIENT_ABORTED);
                }
            }
            case IDLE, RULES -> {}
        }
    }

    /** Forwards the last bytes from a tunnel's client, then shuts down the output to the server. */
    private void endTunnelInput() {
        pumpUpload();
        server().finishSending();
    }

    /** Handles a broken client connection. */
    void clientLost() {
        abortWith(state.clientAbortError(dispatch, stream));
    }

    private void abortWith(ErrorKind kind) {
        if (state == ExchangeState.IDLE) {
            return;
        }
        kind.record(stream);
        releaseServer(false);
        finishLog();
        client.abort();
    }

    /** Ends the exchange on a command or server state change, with an error page if possible. */
    void shutDown(ErrorKind reason) {
        switch (state) {
            case IDLE -> {}
            case RULES, WAITING_FOR_BODY, PAUSED, TARPIT -> abortWith(reason);
            case DISPATCHING -> {
                if (dispatch.phase() == Phase.QUEUE) {
                    reason.recordAt(Phase.QUEUE, stream);
                }
                abortWith(reason);
            }
            case AWAITING_RESPONSE -> {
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

    /** Returns whether the server is waiting for more of the request body. */
    boolean awaitsBody() {
        return (state == ExchangeState.AWAITING_RESPONSE || download.hasRespondedEarly())
                && !upload.isFinished();
    }

    void clientTimedOut() {
        switch (state) {
            case AWAITING_RESPONSE, DISPATCHING -> respondWithError(ErrorKind.BODY_TIMEOUT);
            case FORWARDING -> abandon(ErrorKind.CLIENT_TIMEOUT);
            case IDLE, RULES, WAITING_FOR_BODY, PAUSED, TARPIT -> {}
        }
    }

    // ---- Dispatch.Owner

    @Override
    public void dial(ServerRuntime target) {
        Verdict redirect = RequestPhases.serverRedirect(target, stream);
        if (!redirect.continues()) {
            dispatch.release();
            apply(redirect);
            return;
        }
        lease.acquire(target, client, firstOnConnection);
    }

    @Override
    public void abandonDial() {
        lease.close();
    }

    @Override
    public void unreachable(ErrorKind failure) {
        respondWithError(failure);
    }

    @Override
    public long waitingBytes() {
        return upload.waitingBytes(request());
    }

    @Override
    public void fillKey(BackendRuntime backend, ServerRequest serverRequest) {
        BalancingKey.fill(backend.part().balance(), stream, serverRequest);
    }

    void serverFailed(Throwable cause) {
        lease.forget();
        FailedHandshake.record(cause, stream);
        dispatch.connectFailed(ErrorKind.CONNECT_FAILED);
    }

    void serverEstablished() {
        dispatch.connected();
        ServerConnection connection = server();
        connection.describe(stream.serverSide());
        stream.serverConnected(true);
        connection.countRequest();
        loop.runQueue().assign(connection.channel(), RunQueue.Kind.SERVER_IO, stream.task());
        state = ExchangeState.AWAITING_RESPONSE;
        download.start();
        sendHead(connection);
        if (upload.hasBody()) {
            if (upload.isBulk()) {
                SplicedBody.ofRequest(this, stream);
            }
            upload.replay(connection);
            pumpUpload();
        } else {
            armTimers();
        }
        if (lease.connection() != null) {
            server().flush();
        }
    }

    private void sendHead(ServerConnection connection) {
        HttpHead head = request();
        if (!headPrepared) {
            headPrepared = true;
            download.prepare(head);

            upload.copyTo(RequestCopy.start(session, stream, head));
        }
        MessageHeads.send(head, stream, connection);
    }

    // ---- server events

    void serverRead() {
        download.pump();
    }

    void serverReadComplete() {
        client.flush();
    }

    void serverWritable() {
        client.resumeReading();
        pumpUpload();
        if (lease.connection() != null) {
            server().flush();
        }
    }

    void serverError(Throwable cause) {
        FailedHandshake.recordLateFailure(cause, stream);
    }

    void serverEnded() {
        download.serverEnded();
    }

    // ---- callbacks from the download

    /** Called just before the response head is sent. */
    void responseStarting() {
        state = ExchangeState.FORWARDING;
        upload.stopRecording();
    }

    boolean keepsClient() {
        return clientWantsKeep()
                && (upload.isFinished() || download.mayUploadAfterResponse(request()));
    }

    /** Switches to forwarding raw bytes, after a 101 or a 2xx response to CONNECT. */
    void becomeTunnel() {
        SplicedTunnel.start(this, lease, stream);
        upload.start(BodyKind.TUNNEL, 0, Compliance.STRICT);
        upload.stopRecording();
        client.resumeReading();
        pumpUpload();
        server().flush();
    }

    void writeToClient(ByteBuf bytes) {
        stream.metrics().written(bytes.readableBytes());
        client.write(bytes);
    }

    /**
     * Retries, if allowed, after a missing response or one that {@code retry-on} lists.
     *
     * @param responseBytesSeen whether the server had started to respond
     */
    boolean retry(RetryCondition condition, boolean responseBytesSeen) {
        RetryMode retryMode =
                upload.isReplayable()
                        ? RetryMode.of(stream, lease, condition, responseBytesSeen)
                        : RetryMode.NONE;
        // Do not count an error against a server that was still waiting for the rest of the body.
        if (retryMode != RetryMode.DIAL_AGAIN && upload.isFinished()) {
            dispatch.noResponse();
        }
        Runnable releaseConnection =
                () -> {
                    if (download.skipRetriedResponse(condition)) {
                        lease.release(client);
                    } else {
                        lease.close();
                        lease.requireNewConnection();
                    }
                    state = ExchangeState.DISPATCHING;
                };
        return retryMode.start(dispatch, stream, releaseConnection);
    }

    /**
     * Returns whether the request may have raced with the close of a reused server connection, in
     * which case the client should retry.
     */
    boolean racedWithServerClose() {
        return lease.isReused() && !firstOnConnection && request().majorVersion() == 1;
    }

    /** Ends without a response, which makes a client on a keep-alive connection retry. */
    void closeSilently(ErrorKind kind) {
        kind.record(stream);
        releaseServer(false);
        unreadBodyLeft = false;
        finish(false);
    }

    /** Discards the server's response and applies the verdict instead. */
    void replaceResponse(Verdict verdict, boolean serverMayStay) {
        releaseServer(serverMayStay && upload.isFinished() && ConnectionModes.keepServers(stream));
        apply(verdict);
    }

    /** Called when the response is complete. */
    void responseDone(boolean serverMayStay, boolean clientMayStay) {
        boolean uploaded = upload.isFinished();
        unreadBodyLeft = !uploaded;
        releaseServer(serverMayStay && uploaded && ConnectionModes.keepServers(stream));
        finish(clientMayStay && uploaded);
    }

    private void releaseServer(boolean keep) {
        dispatch.release();
        if (keep) {
            lease.release(client);
        } else {
            lease.close();
        }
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
        headPrepared = false;
        download.release();
        lease.reset();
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
                        stream, dispatch, clientSide, lease.view(loop.remainingMs(deadline)));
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
                } else if (!retry(RetryCondition.RESPONSE_TIMEOUT, false)) {
                    respondWithError(ErrorKind.RESPONSE_TIMEOUT);
                    client.flush();
                }
            }
            case FORWARDING -> abandon(deadlines.transferTimeout(client));
            case IDLE, RULES, PAUSED, DISPATCHING -> {}
        }
    }

    /** Releases resources after the client connection and any active exchange have ended. */
    void dispose() {
        loop.forget(deadline);
        ruleWait.close();
        releaseServer(false);
        dispatch.close();
        upload.end();
    }
}
