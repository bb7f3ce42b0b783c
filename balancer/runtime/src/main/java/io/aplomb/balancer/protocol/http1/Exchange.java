package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.listener.Accounts;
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
import io.aplomb.balancer.routing.stream.StreamFigures;
import io.aplomb.balancer.routing.stream.Termination.Phase;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.Counter;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.balancer.state.Wish;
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
    private final ExchangePatience patience;
    private final Accounts accounts = new Accounts();
    private final ServerLease lease;
    private final Deadline deadline =
            new Deadline() {
                @Override
                protected void expired(long nowMs) {
                    timeIsOver();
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
        this.dispatch = new Dispatch(loop, stream, session.newWish(), session.services(), this);
        this.upload = new RequestUpload(session.bufferBytes());
        this.download =
                new ResponseDownload(this, dispatch, session, stream, stream.responseBuffer());
        this.lease = new ServerLease(this, session, stream);
        this.timeouts = new ExchangeTimeouts(stream);
        this.patience = new ExchangePatience(loop, stream, timeouts, upload, lease, deadline);
        this.bodyWait = new BodyWait(session.headLimits().maxHeadBytes());
        this.rules = new RequestRules(this, stream, download, bodyWait);
        this.ruleWait = new RuleWait(session, stream, this::continueAfterPause);
    }

    /** Assigns this idle exchange to a client for its next request. */
    void lendTo(ClientConnection borrower) {
        client = borrower;
        // A request rejected at its head starts no body and would otherwise count the previous
        // one.
        upload.begin(BodyKind.NONE, 0, Compliance.STRICT);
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
    void begin(boolean first) {
        firstOnConnection = first;
        unreadBodyLeft = false;

        stream.requestArrived();
        stream.beginTask(loop.runQueue(), client.channel());
        rules.begin();
        HttpHead head = request();
        StreamFigures figures = stream.figures();
        figures.requestNumber(stream.world().nextRequestNumber());
        HopFields.received(head);
        figures.addFromClient(HtxSizes.counted(head));

        runRules();
    }

    private void runRules() {
        state = ExchangeState.RULES;
        Verdict verdict = rules.run();
        if (verdict == null) {
            answer(ErrorKind.NO_BACKEND);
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

            case CLOSE -> reply(PreparedReply.SILENCE);
            case DROP -> silentDrop();
            case NO_RESPONSE -> answer(ErrorKind.EMPTY_RESPONSE);
        }
        return true;
    }

    private void apply(Verdict verdict) {
        client.requireRate(stream.ruleState().minRate());
        EarlyAnswers.send(this, stream);
        switch (verdict) {
            case Plain.PAUSE -> pause();
            case Plain.CONTINUE, Plain.ALLOW -> {
                if (!upload.limit(stream.ruleState().maxBodyBytes())) {
                    answer(ErrorKind.BODY_TOO_LARGE);
                    return;
                }
                state = ExchangeState.DISPATCHING;
                dispatch.begin(Check.present(stream.backendRuntime(), "backend"));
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
                    page(session.services().metrics(stream, stub, mayKeepClient()));
            case Verdict.Deny _,
                    Verdict.Answer _,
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
        page(session.services().statistics(proxy, stream, mayKeepClient()));
    }

    private void page(PreparedReply page) {
        reply(PageCompression.of(page, session, stream));
    }

    private void waitForBody(long timeMs, long atLeastBytes) {
        bodyWait.begin(client, request(), stream.figures(), atLeastBytes);
        if (bodyWait.isEnough(client, upload, request(), atLeastBytes)) {
            continueWithBody();
            return;
        }
        state = ExchangeState.WAITING_FOR_BODY;

        patience.beginBodyWait(timeMs);
        patience.awaitRequestBody();
    }

    private void continueWithBody() {
        if (!upload.beginsWell(client.input())) {
            answer(ErrorKind.BAD_REQUEST);
            return;
        }
        loop.disarm(deadline);
        stream.timers().requestDone(loop.nowNs());
        stream.requestBody(bodyWait.payload(client, upload, request()));

        runRules();
    }

    private void pause() {
        state = ExchangeState.PAUSED;
        ruleWait.begin();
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
                && !client.isUnwanted();
    }

    /** Ends the exchange with an error response, or aborts it if a response has already started. */
    void answer(ErrorKind kind) {
        if (state == ExchangeState.FORWARDING) {
            abandon(kind);
            return;
        }
        upload.discard(client);
        reply(kind.answer(stream, stream.requestHead() != null && mayKeepClient()));
    }

    /** Replies as a verdict demands. The buffered body is discarded, but the reply can still read it. */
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
            stream.figures().status(reply.status());
        }
        byte[] bytes = reply.bytes();
        if (bytes.length > 0) {
            stream.figures().headFollows(reply.headBytes());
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
        if (download.isVisiblyCut()) {
            client.flush();
            client.closeCut();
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
                    patience.awaitRequestBody();
                }
            }
            case AWAITING_RESPONSE, FORWARDING -> pumpUpload();
            case PAUSED -> ruleWait.inputCame();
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
            answer(upload.failure());
            // A server event triggered this call, so no client read completion will flush.
            client.flush();
            return;
        }
        upload.count(stream);
        if (upload.isCut(client)) {
            endGone(ErrorKind.CLIENT_ABORTED);
        } else if (!download.endsWithUpload()) {
            armTimers();
        }
    }

    /** Handles the end of the client's input. The client may still be reading. */
    void clientEnded() {
        switch (state) {
            case WAITING_FOR_BODY -> {
                rules.bodyAborted();
                endGone(ErrorKind.REQUEST_ABORTED);
            }
            case PAUSED -> endGone(ErrorKind.REQUEST_ABORTED);
            case TARPIT -> timeIsOver();
            case DISPATCHING -> {
                if (upload.isCut(client) || stream.backendConfig().http().abortOnClose()) {
                    endGone(dispatch.abortedHere());
                }
            }
            case AWAITING_RESPONSE -> {
                boolean cut = upload.isCut(client);
                if (cut && request().majorVersion() == 1) {
                    endGone(ErrorKind.CLIENT_ABORTED);
                } else if (cut || stream.backendConfig().http().abortOnClose()) {
                    answer(ErrorKind.RESPONSE_ABORTED);
                }
            }
            case FORWARDING -> {
                if (upload.isTunnel()) {
                    endTunnelInput();
                } else if (upload.isCut(client)
                        ? !download.endsWithUpload()
                        : stream.backendConfig().http().abortOnClose()) {
                    endGone(ErrorKind.CLIENT_ABORTED);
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
    void clientGone() {
        endGone(state.brokenByClient(dispatch, stream));
    }

    private void endGone(ErrorKind kind) {
        if (state == ExchangeState.IDLE) {
            return;
        }
        kind.record(stream);
        releaseServer(false);
        finishLog();
        client.abort();
    }

    /** Ends the exchange on an operator command or a server state change, with an error response if still possible. */
    void shutDown(ErrorKind reason) {
        switch (state) {
            case IDLE -> {}
            case RULES, WAITING_FOR_BODY, PAUSED, TARPIT -> endGone(reason);
            case DISPATCHING -> {
                if (dispatch.phase() == Phase.QUEUE) {
                    reason.recordAt(Phase.QUEUE, stream);
                }
                endGone(reason);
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
    void cut() {
        endGone(ErrorKind.KILLED);
    }

    void clientWritable() {
        if (state == ExchangeState.FORWARDING && (hasServer() || download.isFromCache())) {
            download.pump();
            client.flush();
        }
    }

    /** Returns whether the server is waiting for more of the request body. */
    boolean awaitsBody() {
        return (state == ExchangeState.AWAITING_RESPONSE || download.isEarly())
                && !upload.isFinished();
    }

    void clientTimedOut() {
        switch (state) {
            case AWAITING_RESPONSE, DISPATCHING -> answer(ErrorKind.BODY_TIMEOUT);
            case FORWARDING -> abandon(ErrorKind.CLIENT_TIMEOUT);
            case IDLE, RULES, WAITING_FOR_BODY, PAUSED, TARPIT -> {}
        }
    }

    // ---- Dispatch.Owner

    @Override
    public void dial(ServerRuntime target) {
        Verdict redirect = RequestPhases.serverRedirect(target, stream);
        if (!redirect.goesOn()) {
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
        answer(failure);
    }

    @Override
    public long waitingBytes() {
        return upload.waitingBytes(request());
    }

    @Override
    public void fillKey(BackendRuntime backend, Wish wish) {
        BalancingKey.fill(backend.part().balance(), stream, wish);
    }

    void serverFailed(Throwable cause) {
        lease.forget();
        FailedHandshake.note(cause, stream);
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
        download.begin();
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

            upload.copyTo(RequestCopy.begin(session, stream, head));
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

    void serverBroke(Throwable cause) {
        FailedHandshake.noteLater(cause, stream);
    }

    void serverEnded() {
        download.serverEnded();
    }

    // ---- callbacks from the download

    /** Called just before the response head is sent. */
    void responseBegins() {
        state = ExchangeState.FORWARDING;
        upload.stopRecording();
    }

    boolean keepsClient() {
        return clientWantsKeep() && (upload.isFinished() || download.mayOutlast(request()));
    }

    /** Switches to forwarding raw bytes, after a 101 or a 2xx response to CONNECT. */
    void becomeTunnel() {
        SplicedTunnel.start(this, lease, stream);
        upload.begin(BodyKind.TUNNEL, 0, Compliance.STRICT);
        upload.stopRecording();
        client.resumeReading();
        pumpUpload();
        server().flush();
    }

    void writeToClient(ByteBuf bytes) {
        stream.figures().written(bytes.readableBytes());
        client.write(bytes);
    }

    /** Retries, if allowed, after a missing response or one that {@code retry-on} lists. @param responseBytesSeen whether the server had started to respond */
    boolean retry(RetryCondition condition, boolean responseBytesSeen) {
        SecondTry way =
                upload.isReplayable()
                        ? SecondTry.of(stream, lease, condition, responseBytesSeen)
                        : SecondTry.NONE;
        // Do not count an error against a server that was still waiting for the rest of the body.
        if (way != SecondTry.DIAL_AGAIN && upload.isFinished()) {
            dispatch.unanswered();
        }
        Runnable leave =
                () -> {
                    if (download.skipUnwanted(condition)) {
                        lease.giveBack(client);
                    } else {
                        lease.close();
                        lease.dialAfresh();
                    }
                    state = ExchangeState.DISPATCHING;
                };
        return way.begin(dispatch, stream, leave);
    }

    /** Returns whether the request may have raced with the close of a reused server connection, in which case the client should retry. */
    boolean lostRace() {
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
            lease.giveBack(client);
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
        lease.begin();
        tarpitted = null;
        stream.timers().ended(loop.nowNs());
        accounts.close(stream);
        accounts.countAnswer(stream);
        stream.countFrontend(Counter.ENDED_REQUESTS);
        rules.end();
        // After leaving the backend: as in HAProxy, the logged counts exclude this request.
        session.services().log(stream);
    }

    // ---- introspection

    /** Returns the request number, or -1 if idle. */
    long number() {
        return state == ExchangeState.IDLE ? -1 : stream.figures().requestCounter();
    }

    /** Returns a snapshot of the exchange, or null if idle. */
    @Nullable SessionView view(SessionView.Side clientSide) {
        return state == ExchangeState.IDLE
                ? null
                : SessionView.of(stream, dispatch, clientSide, lease.view(loop.leftMs(deadline)));
    }

    // ---- time

    void armTimers() {
        accounts.progress(stream);
        if (!download.isWaiting()) {
            patience.arm(client, state);
        }
    }

    ExchangePatience patience() {
        return patience;
    }

    private void timeIsOver() {
        switch (state) {
            case WAITING_FOR_BODY -> {
                stream.timers().forgetRequest();
                answer(ErrorKind.BODY_WAIT_TIMEOUT);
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
                    answer(ErrorKind.RESPONSE_WAIT_TIMEOUT);
                    client.flush();
                } else if (!retry(RetryCondition.RESPONSE_TIMEOUT, false)) {
                    answer(ErrorKind.RESPONSE_TIMEOUT);
                    client.flush();
                }
            }
            case FORWARDING -> abandon(patience.transferTimeout(client));
            case IDLE, RULES, PAUSED, DISPATCHING -> {}
        }
    }

    /** Releases resources when the client connection closes. Any active exchange has already been ended. */
    void dispose() {
        loop.forget(deadline);
        ruleWait.close();
        releaseServer(false);
        dispatch.close();
        upload.end();
    }
}
