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
 * One request and its response: rules, server, forwarding in both directions, log. Reused for
 * requests of any client of its loop and configuration: see {@link SpareExchanges}.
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

    /** What a client is told whose session is shut down while it waits for the server. */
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

    /** Whom it serves, or has served last. */
    @SuppressWarnings("NullAway.Init") // nothing happens to it before it is lent
    private ClientConnection client;

    private ExchangeState state = ExchangeState.IDLE;

    private @Nullable Verdict tarpitted;
    private boolean firstOnConnection;
    private boolean unreadBodyLeft;

    /** The request's head is in the server's form. */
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

    /** Between two requests: the next one is this client's. */
    void lendTo(ClientConnection borrower) {
        client = borrower;
        // A request that is refused at its head begins no body, and would count the last one's.
        upload.begin(BodyKind.NONE, 0, Compliance.STRICT);
    }

    /** Whether nothing is left of its last request that another client could meet. */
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

    /** Its head is complete, and its upload has begun. */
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

    /**
     * Ends the exchange where the response's content rules want it; false where they let it pass.
     */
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

    /** The rules saw to it that the page's form has come. */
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

    // ---- the proxy's own answers

    /** Whether the client's connection may stay open after an answer of the proxy's own. */
    private boolean mayKeepClient() {
        return clientWantsKeep() && upload.isFinished();
    }

    private boolean clientWantsKeep() {
        return request().isPersistent()
                && ConnectionModes.keepClients(stream)
                && !session.isStopping()
                && !client.isUnwanted();
    }

    /** Ends the exchange with an error answer, or none if a part of a response went out already. */
    void answer(ErrorKind kind) {
        if (state == ExchangeState.FORWARDING) {
            abandon(kind);
            return;
        }
        upload.discard(client);
        reply(kind.answer(stream, stream.requestHead() != null && mayKeepClient()));
    }

    /** A body that has come whole is passed over, and stays readable for the answer. */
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

    /** Something is wrong when the client has a part of a response: it must see that it is cut. */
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

    /** Whether the client may be sending what nobody will read: a body, or further requests. */
    boolean clientMayStillSend() {
        HttpHead head = stream.requestHead();
        return unreadBodyLeft || head == null || head.isPersistent();
    }

    // ---- client events

    /** The client sent something while the exchange runs. */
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
            // The server's connection brought us here, so no read of the client's will flush.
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

    /** The client will send no more, but may still read. */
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

    /** A tunnel's client has finished: its last bytes first, then the news. */
    private void endTunnelInput() {
        pumpUpload();
        server().finishSending();
    }

    /** The client's connection broke. */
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

    /** An administrator or the server's state ends it; the client is told if that still can be. */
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

    /** The program ends: nothing more is said to anybody. */
    void cut() {
        endGone(ErrorKind.KILLED);
    }

    void clientWritable() {
        if (state == ExchangeState.FORWARDING && (hasServer() || download.isFromCache())) {
            download.pump();
            client.flush();
        }
    }

    /** Whether a server waits for more of the body. */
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

    // ---- what the download reports

    /** The response's head goes out now. */
    void responseBegins() {
        state = ExchangeState.FORWARDING;
        upload.stopRecording();
    }

    boolean keepsClient() {
        return clientWantsKeep() && (upload.isFinished() || download.mayOutlast(request()));
    }

    /** 101, or 2xx to CONNECT: from now on bytes pass as they are. */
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

    /**
     * No response came, or one that {@code retry-on} names: tries again if that is allowed.
     *
     * @param responseBytesSeen whether the server had begun to answer
     */
    boolean retry(RetryCondition condition, boolean responseBytesSeen) {
        SecondTry way =
                upload.isReplayable()
                        ? SecondTry.of(stream, lease, condition, responseBytesSeen)
                        : SecondTry.NONE;
        // A server that waits in vain for the rest of a body is not to blame.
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

    /**
     * Whether a request on a reused connection found it dead, so that the client had better retry.
     */
    boolean lostRace() {
        return lease.isReused() && !firstOnConnection && request().majorVersion() == 1;
    }

    /** Ends without an answer: on a kept-alive connection the client then retries by itself. */
    void closeSilently(ErrorKind kind) {
        kind.record(stream);
        releaseServer(false);
        unreadBodyLeft = false;
        finish(false);
    }

    /** A verdict on the response throws it away. */
    void replaceResponse(Verdict verdict, boolean serverMayStay) {
        releaseServer(serverMayStay && upload.isFinished() && ConnectionModes.keepServers(stream));
        apply(verdict);
    }

    /** The response is complete. */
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

    /** It is over and logged; the client's connection is as it was. */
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
        // After leaving the backend: as in HAProxy, a line counts the others, not itself.
        session.services().log(stream);
    }

    // ---- what is shown of it

    /** The number of the request, -1 when there is none. */
    long number() {
        return state == ExchangeState.IDLE ? -1 : stream.figures().requestCounter();
    }

    /** How far it is; null when there is nothing to show. */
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

    /** The client connection ends; an exchange under way was ended before. */
    void dispose() {
        loop.forget(deadline);
        ruleWait.close();
        releaseServer(false);
        dispatch.close();
        upload.end();
    }
}
