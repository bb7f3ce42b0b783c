package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.listener.EntryPoint;
import io.aplomb.balancer.listener.LiveSession;
import io.aplomb.balancer.listener.LiveSessions;
import io.aplomb.balancer.listener.SessionContext;
import io.aplomb.balancer.listener.SessionView;
import io.aplomb.balancer.model.RetryCondition;
import io.aplomb.balancer.routing.cache.BodySource;
import io.aplomb.balancer.routing.cache.Fetch;
import io.aplomb.balancer.routing.cache.QueuedBody;
import io.aplomb.balancer.routing.reply.ErrorKind;
import io.aplomb.balancer.routing.rules.HttpRules;
import io.aplomb.balancer.routing.stream.FetchStreams;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.ServerRequest;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.balancer.transport.Deadline;
import io.aplomb.balancer.transport.Listener;
import io.aplomb.balancer.upstream.BalancingKey;
import io.aplomb.balancer.upstream.Dispatch;
import io.aplomb.balancer.upstream.FailedHandshake;
import io.aplomb.balancer.upstream.mirror.RequestCopy;
import io.aplomb.base.Check;
import io.aplomb.http.BodyKind;
import io.aplomb.http.BodyReader;
import io.aplomb.http.FieldName;
import io.aplomb.http.Framing;
import io.aplomb.http.HttpHead;
import io.aplomb.http.HttpMethod;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Fetch} with a stream of its own. Server statistics and health are recorded on that
 * stream; it writes no log line.
 */
final class ServerFetch implements Fetch, Dispatch.Owner, ServerUser, LiveSession {
    /** Used if there is no {@code timeout server}, since there may be no client to end the wait. */
    private static final long DEFAULT_TIMEOUT_MS = 3_600_000;

    private final EntryPoint entryPoint;
    private final SessionContext session;
    private final Stream stream;
    private final @Nullable BackendRuntime chosenByRules;
    private final Dispatch dispatch;
    private final ServerLease lease;
    private final ResponseReader reader;
    private final Deadline deadline =
            new Deadline() {
                @Override
                protected void expired(long nowMs) {
                    onTimeout();
                }
            };

    private Target target = new Target(null, -1, -1, -1);
    private @Nullable Listener listener;
    private @Nullable FetchUpload upload;

    /** The response body, from the final head until its end. */
    private @Nullable QueuedBody body;

    private boolean keepServer;
    private boolean mirrored;
    private ErrorKind failure = ErrorKind.INTERNAL;

    ServerFetch(EntryPoint entryPoint, Stream client, HttpHead request) {
        this.entryPoint = entryPoint;
        this.session = entryPoint.session();
        this.stream =
                FetchStreams.copyOf(
                        client,
                        new HttpHead(session.headLimits()),
                        new HttpHead(session.headLimits()));
        this.chosenByRules = client.backendRuntime();
        this.dispatch =
                new Dispatch(
                        session.loop(),
                        stream,
                        session.newServerRequest(),
                        session.services(),
                        this);
        this.lease = new ServerLease(this, session, stream);
        this.reader = new ResponseReader(session, stream, dispatch);
        stream.requestBuffer().copyFrom(request);
        stream.requestInspected(true);
        LiveSessions.of(session).add(this);
    }

    @Override
    public HttpHead request() {
        return stream.requestBuffer();
    }

    @Override
    public HttpHead response() {
        return stream.responseBuffer();
    }

    @Override
    public Stream context() {
        return stream;
    }

    /** Returns the status of the error page for the failure. */
    int errorStatus() {
        if (stream.nginx() != null && failure == ErrorKind.CONNECT_TIMEOUT) {
            return ErrorKind.RESPONSE_TIMEOUT.status();
        }
        return failure.status() < 0 ? ErrorKind.EMPTY_RESPONSE.status() : failure.status();
    }

    @Override
    public void start(Target destination, @Nullable BodySource requestBody, Listener receiver) {
        endAttempt(false);
        target = destination;
        listener = receiver;
        upload =
                requestBody == null
                        ? null
                        : new FetchUpload(
                                requestBody,
                                this::uploadProgressed,
                                () -> fail(ErrorKind.CLIENT_ABORTED));
        stream.forgetResponse();
        stream.termination().retract();
        BackendRuntime backend =
                destination.backend() == null
                        ? chosenByRules
                        : stream.proxies().backend(destination.backend());
        if (backend == null) {
            fail(ErrorKind.NO_BACKEND);
            return;
        }
        if (!backend.equals(stream.backendRuntime())) {
            stream.persistence().forgetServer();
            stream.backend(backend);
        }
        prepareRequest(requestBody);
        dispatch.connectTimeoutMs(destination.connectTimeoutMs());
        dispatch.start(backend);
    }

    private void prepareRequest(@Nullable BodySource requestBody) {
        HttpHead request = request();
        request.setMinorVersion(1);
        request.dropUpgrade();
        request.remove(FieldName.EXPECT);
        if (requestBody != null) {
            Framing.declare(request, requestBody.lengthBytes());
        } else if (request.contentLength() != 0) {
            Framing.declareNone(request);
        }
        reader.prepare(request);
        if (requestBody == null && !mirrored) {
            mirrored = true;
            RequestCopy.start(session, stream, request).forEach(RequestCopy::send);
        }
    }

    @Override
    public @Nullable String runStoreRules() {
        return HttpRules.runUntilCacheStore(stream);
    }

    @Override
    public void close() {
        listener = null;
        endAttempt(false);
        session.loop().forget(deadline);
        dispatch.close();
        LiveSessions.of(session).remove(this);
        stream.variables().beginSession();
    }

    private void endAttempt(boolean keep) {
        session.loop().disarm(deadline);
        dispatch.release();
        if (keep
                && (upload == null || upload.isFinished())
                && ConnectionModes.keepServers(stream)) {
            lease.release();
        } else {
            lease.close();
        }
        lease.reset();
        if (upload != null) {
            upload.close();
            upload = null;
        }
        if (body != null) {
            body.fail();
            body = null;
        }
    }

    private void fail(ErrorKind kind) {
        failure = kind;
        kind.record(stream);
        QueuedBody truncated = body;
        Listener waiting = listener;
        listener = null;
        endAttempt(false);
        if (truncated != null) {
            close();
            truncated.wakeReader();
        } else if (waiting != null) {
            waiting.failed();
        }
    }

    // ---- Dispatch.Owner

    @Override
    public void dial(ServerRuntime server) {
        // A request with a body cannot be sent again if an idle connection turns out to be dead.
        lease.acquire(server, upload != null);
    }

    @Override
    public void abandonDial() {
        lease.close();
    }

    @Override
    public void unreachable(ErrorKind reason) {
        fail(reason);
    }

    @Override
    public long waitingBytes() {
        return request().encodedBytes();
    }

    @Override
    public boolean canRepeat() {
        return upload == null;
    }

    @Override
    public boolean isUploading() {
        return upload != null && !upload.isFinished();
    }

    @Override
    public void abandonTrial() {
        onTimeout();
    }

    @Override
    public void fillKey(BackendRuntime backend, ServerRequest serverRequest) {
        BalancingKey.fill(backend.part().balance(), stream, serverRequest);
    }

    // ---- ServerUser

    @Override
    public @Nullable ClientConnection client() {
        return null;
    }

    @Override
    public void refuse(ErrorKind reason) {
        fail(reason);
    }

    private ServerConnection server() {
        return Check.present(lease.connection(), "server connection");
    }

    @Override
    public void serverEstablished() {
        dispatch.connected();
        ServerConnection server = server();
        server.describe(stream.serverSide());
        stream.serverConnected(true);
        server.countRequest();
        reader.start();
        MessageHeads.send(request(), stream, server);
        server.flush();
        arm(target.firstByteTimeoutMs());
        serverWritable();
    }

    @Override
    public void serverFailed(Throwable cause) {
        lease.forget();
        FailedHandshake.record(cause, stream);
        dispatch.connectFailed(ErrorKind.CONNECT_FAILED);
    }

    @Override
    public void serverWritable() {
        if (upload != null && dispatch.state() == Dispatch.State.CONNECTED) {
            upload.pump(server());
        }
    }

    private void uploadProgressed() {
        if (body == null) {
            arm(target.firstByteTimeoutMs());
        }
    }

    @Override
    public void serverRead() {
        QueuedBody queue = body;
        if (queue == null) {
            readHead();
        } else {
            readBody(queue);
            queue.wakeReader();
            pauseUnlessWanted(queue);
        }
    }

    private void readHead() {
        ResponseReader.Result result = reader.readHead(server());
        while (result == ResponseReader.Result.INTERIM) {
            Check.present(listener, "listener").interim();
            result = listener == null ? ResponseReader.Result.NEED_MORE : reader.readHead(server());
        }
        switch (result) {
            case NEED_MORE, INTERIM -> arm(target.firstByteTimeoutMs());
            case MALFORMED -> retryOrFail(RetryCondition.JUNK_RESPONSE, ErrorKind.BAD_RESPONSE);
            case UNUSABLE -> fail(ErrorKind.BAD_RESPONSE);
            case FINAL -> {
                RetryCondition condition = reader.retryCondition();
                if (reader.body().kind() == BodyKind.TUNNEL) {
                    fail(ErrorKind.BAD_RESPONSE);
                } else if (condition == null || !retry(condition)) {
                    accept(server());
                }
            }
        }
    }

    private void accept(ServerConnection server) {
        Listener waiting = Check.present(listener, "listener");
        listener = null;
        keepServer = reader.accept(server);
        server.afterRules(response(), stream);
        reader.body().keepTrailers();
        boolean empty =
                reader.body().kind() == BodyKind.NONE && request().methodToken() != HttpMethod.HEAD;
        QueuedBody queue =
                new QueuedBody(
                        empty ? 0 : response().contentLength(), this::resume, this::abandonBody);
        body = queue;
        readBody(queue);
        waiting.responded(queue);
        pauseUnlessWanted(queue);
    }

    /** Moves the connection's input to the queue, and ends the attempt at the end of the body. */
    private void readBody(QueuedBody queue) {
        ServerConnection server = server();
        ByteBuf in = Objects.requireNonNullElse(server.input(), Unpooled.EMPTY_BUFFER);
        int count = reader.body().nextData(in);
        while (count > 0) {
            queue.add(in.readRetainedSlice(count));
            count = reader.body().nextData(in);
        }
        server.releaseConsumedInput();
        if (count == BodyReader.ERROR) {
            fail(ErrorKind.BAD_RESPONSE_BODY);
        } else if (reader.body().isFinished()) {
            queue.end(reader.body().trailers());
            endAttempt(keepServer);
        }
    }

    private void pauseUnlessWanted(QueuedBody queue) {
        if (queue.equals(body) && !queue.isReaderWaiting()) {
            session.loop().disarm(deadline);
            server().pauseReading(BufferingPolicy.ofResponse(stream), stream);
        }
    }

    private void resume() {
        server().resumeReading();
        arm(target.betweenBytesTimeoutMs());
    }

    private void abandonBody() {
        endAttempt(false);
    }

    @Override
    public void serverReadComplete() {}

    @Override
    public void serverError(Throwable cause) {
        FailedHandshake.recordLateFailure(cause, stream);
        // A reset is not the end of a body that is delimited by closing the connection.
        if (body != null) {
            fail(ErrorKind.SERVER_ABORTED);
        }
    }

    @Override
    public void serverEnded() {
        QueuedBody queue = body;
        if (queue == null) {
            retryOrFail(RetryCondition.EMPTY_RESPONSE, ErrorKind.EMPTY_RESPONSE);
        } else if (reader.body().isCompleteAtClose()) {
            queue.end("");
            endAttempt(false);
            queue.wakeReader();
        } else {
            fail(ErrorKind.SERVER_ABORTED);
        }
    }

    // ---- retries and time

    private void retryOrFail(RetryCondition condition, ErrorKind kind) {
        if (!retry(condition)) {
            fail(kind);
        }
    }

    private boolean retry(RetryCondition condition) {
        RetryMode mode =
                upload == null
                        ? RetryMode.of(stream, lease, condition, reader.hasReceived())
                        : RetryMode.NONE;
        if (mode != RetryMode.DIAL_AGAIN) {
            dispatch.noResponse();
        }
        return mode.start(
                dispatch,
                stream,
                () -> {
                    session.loop().disarm(deadline);
                    if (reader.skipRetried(condition, server())) {
                        lease.release();
                    } else {
                        lease.close();
                        lease.requireNewConnection();
                    }
                });
    }

    private void arm(long requestedMs) {
        long timeoutMs = requestedMs >= 0 ? requestedMs : new ExchangeTimeouts(stream).serverMs();
        if (lease.connection() != null) {
            session.loop().armIn(deadline, timeoutMs > 0 ? timeoutMs : DEFAULT_TIMEOUT_MS);
        }
    }

    private void onTimeout() {
        if (body == null) {
            retryOrFail(RetryCondition.RESPONSE_TIMEOUT, ErrorKind.RESPONSE_TIMEOUT);
        } else {
            fail(ErrorKind.SERVER_TIMEOUT);
        }
    }

    // ---- LiveSession: a fetch is not listed, but ends with its server and with the process

    @Override
    public EntryPoint entryPoint() {
        return entryPoint;
    }

    @Override
    public long number() {
        return -1;
    }

    @Override
    public @Nullable SessionView view() {
        return null;
    }

    @Override
    public void endWhenIdle() {}

    @Override
    public void shutDownIfOn(ServerRuntime server, ErrorKind reason) {
        if (server.continues(stream.serverRuntime())) {
            shutDown(reason);
        }
    }

    @Override
    public void reselectIfAwaiting(ServerRuntime server) {
        dispatch.reselectIfAwaiting(server);
    }

    @Override
    public void shutDown(ErrorKind reason) {
        if (listener != null || body != null) {
            fail(reason);
        }
    }

    @Override
    public void terminate() {
        shutDown(ErrorKind.KILLED);
    }
}
