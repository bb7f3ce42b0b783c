package io.aplomb.balancer.routing.stream;

import io.aplomb.balancer.expr.SampleContext;
import io.aplomb.balancer.expr.facts.ConnectionFacts;
import io.aplomb.balancer.expr.facts.LogFacts;
import io.aplomb.balancer.expr.facts.Payload;
import io.aplomb.balancer.expr.facts.ProcessFacts;
import io.aplomb.balancer.expr.facts.UserLists;
import io.aplomb.balancer.model.Proxy;
import io.aplomb.balancer.model.UniqueId;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.CaptureLayout;
import io.aplomb.balancer.state.Counter;
import io.aplomb.balancer.state.FrontendRuntime;
import io.aplomb.balancer.state.FrontendRuntime.ListenerRuntime;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.balancer.transport.RunQueue;
import io.aplomb.balancer.transport.Task;
import io.aplomb.base.Check;
import io.aplomb.http.Authority;
import io.aplomb.http.HttpHead;
import io.aplomb.http.HttpMethod;
import io.netty.channel.Channel;
import java.time.ZoneId;
import java.util.HashMap;
import org.jspecify.annotations.Nullable;

/**
 * One client connection and the request on it: every fact that rules, balancing, logs and
 * statistics ask for. Mutable and reused; for the one event loop that owns the connection.
 *
 * <p>Life: {@link #open} at the accept; for each request {@link #requestHead()} is filled, the
 * rules run, the log is written, then {@link #resetForNextRequest}; {@link #close} at the end. What
 * outlasts a request is in the {@link ClientSession}, so between requests it can {@link #serve}
 * another client.
 */
public final class Stream implements SampleContext {

    /** {@code set-log-level silent}. */
    public static final int LOG_SILENT = -1;

    /** No rule has set a log level. */
    public static final int LOG_LEVEL_UNSET = -2;

    private final StreamWorld world;
    private final HttpHead request;
    private final HttpHead response;
    private final StreamTimers timers = new StreamTimers();
    private final Termination termination = new Termination();
    private final StreamConnection serverSide = new StreamConnection();
    private final StreamVariables variables;
    private final StreamCaptures captures = new StreamCaptures();
    private final StreamFigures figures;
    private final PersistenceState persistence = new PersistenceState();
    private final RuleState ruleState = new RuleState();

    private ClientSession session;
    private @Nullable BackendRuntime backend;
    private @Nullable ServerRuntime server;
    private boolean requestComplete;
    private boolean responseComplete;
    private boolean serverConnected;
    private boolean inputFinal;
    private @Nullable Payload requestPayload;
    private @Nullable Payload responsePayload;
    private @Nullable Payload requestBody;
    private @Nullable Payload responseBody;
    private @Nullable String uniqueId;
    private @Nullable BufferedBodies bodies;
    private HttpMethod clientMethod = HttpMethod.OTHER;
    private boolean notHttp;
    private @Nullable String section;

    /**
     * @param request head the request parser fills
     * @param response head the response parser fills
     */
    public Stream(StreamWorld world, HttpHead request, HttpHead response) {
        this.world = world;
        this.request = request;
        this.response = response;
        this.session = new ClientSession(world);
        this.variables =
                new StreamVariables(
                        world.processVariables(),
                        world.proxies().config().global().tuning().variables(),
                        session.variables());
        this.figures = new StreamFigures(this);
    }

    /** What it knows of its client beyond the present request. */
    public ClientSession session() {
        return session;
    }

    /**
     * Between two requests: the next one is another client's.
     *
     * @param next of the same world; new, or idle since any stream's {@link #resetForNextRequest}
     */
    public void serve(ClientSession next) {
        session = next;
        variables.session(next.variables());
        timers.accepted(next.idleSinceWallUs, next.idleSinceNs);
        if (next.listener != null) {
            declareCaptures(next.listener);
        }
    }

    /** A client was accepted; its addresses are in {@link #client()} already. */
    public void open(ListenerRuntime accepting) {
        session.listener = accepting;
        declareCaptures(accepting);
        awaitRequest();
    }

    private void declareCaptures(ListenerRuntime accepting) {
        CaptureLayout layout = accepting.frontendRuntime().captureLayout();
        captures.declare(layout.requestLengths(), layout.responseLengths());
    }

    private void awaitRequest() {
        clearRequest();
        session.idleSinceWallUs = world.wallClockUs();
        session.idleSinceNs = world.monotonicNs();
        timers.accepted(session.idleSinceWallUs, session.idleSinceNs);
    }

    /**
     * A request begins as one of several on a connection, whose facts, session variables and
     * tracked counters it shares.
     *
     * @param carrier the connection's own stream, which is closed after this one
     */
    public void openWithin(ListenerRuntime accepting, Stream carrier) {
        open(accepting);
        session.share(carrier.session);
        variables.session(session.variables());
    }

    /**
     * A reload has moved a kept connection here, with all that is known of its session.
     *
     * @param former between two requests; this closes it
     */
    public void continueFrom(ListenerRuntime accepting, ClientSession former) {
        open(accepting);
        session.takeOver(former);
        variables.session(session.variables());
    }

    /** The exchange is over and logged, and the connection is kept for another one. */
    public void resetForNextRequest() {
        session.tracked().endRequest();
        session.firstRequest = false;
        awaitRequest();
    }

    /** The connection is gone and its last exchange logged. */
    public void close() {
        clearRequest();
        session.close();
    }

    private void clearRequest() {
        backend = null;
        section = null;
        server = null;
        requestComplete = false;
        responseComplete = false;
        serverConnected = false;
        inputFinal = true;
        requestPayload = null;
        responsePayload = null;
        requestBody = null;
        responseBody = null;
        uniqueId = null;
        clientMethod = HttpMethod.OTHER;
        request.reset();
        response.reset();
        session.client().forgetRuled();
        captures.clear();
        variables.beginRequest();
        termination.reset();
        figures.clear();
        persistence.clear();
        ruleState.clear();
    }

    // ---- what the data path reports

    /** The request's head is complete and may be read and edited. */
    public void requestArrived() {
        requestComplete = true;
        // HAProxy keeps one byte of its buffer for a terminator.
        int logged = world.proxies().config().global().tuning().logUriBytes() - 1;
        captures.requestLine(request, logged);
        clientMethod = request.methodToken();
        int received = request.targetOffset();
        Authority.normalize(request);
        if (request.targetOffset() != received) {
            captures.normalized(request, logged);
        }
        timers.requestDone(world.monotonicNs());
    }

    /** The objects that parsers fill, whether they are complete or not. */
    public HttpHead requestBuffer() {
        return request;
    }

    public HttpHead responseBuffer() {
        return response;
    }

    /** What came in TCP mode is the request's head, or is known to be none. */
    public void requestInspected(boolean http) {
        requestComplete = http;
        notHttp = !http;
    }

    /** A session of TCP mode goes on in HTTP mode, where its input is read anew. */
    public void upgradeToHttp() {
        requestComplete = false;
        notHttp = false;
        inputFinal = true;
        requestPayload = null;
        session.client().httpMajorVersion(1);
    }

    @Override
    public boolean isNotHttp() {
        return notHttp;
    }

    /** The method that the client sent, by which it reads the response. */
    public HttpMethod clientMethod() {
        return clientMethod;
    }

    /**
     * The server of a backend that this client asked last, if it left its connection open; else
     * null.
     */
    public @Nullable ServerRuntime lastServer(BackendRuntime of) {
        return session.lastServers == null ? null : session.lastServers.get(of.name());
    }

    /** A request is through with a server, whose connection stays or not. */
    public void leftServer(ServerRuntime used, boolean connected) {
        BackendRuntime of = used.backendRuntime();
        if (!session.boundToServer && !of.part().preferLastServer()) {
            return;
        }
        if (session.lastServers == null) {
            session.lastServers = new HashMap<>();
        }
        if (connected) {
            session.lastServers.put(of.name(), used);
        } else {
            session.lastServers.remove(of.name());
        }
    }

    /** The server has begun an authentication that goes on with the next request. */
    public void bindToServer() {
        session.boundToServer = true;
    }

    /** Whether a request of this connection was bound to its server. */
    public boolean prefersLastServer() {
        return session.boundToServer;
    }

    /** The expressions of this section are evaluated next. */
    public void evaluateIn(Proxy proxy) {
        section = proxy.name();
    }

    @Override
    public @Nullable String section() {
        return section;
    }

    @Override
    public boolean isProxyRequest() {
        return requestComplete
                && frontendConfig().http().useProxyHeader()
                && !request.target().startsWith("/");
    }

    /** Where rules find bodies that nobody has waited for; null for nowhere. */
    public void bodies(@Nullable BufferedBodies source) {
        bodies = source;
    }

    /** Whether the request's body was waited for. */
    public boolean hasRequestBody() {
        return requestBody != null;
    }

    /** The response's head is complete and may be read and edited; request variables end. */
    public void responseArrived() {
        responseComplete = true;
        variables.beginResponse();
        session.tracked().responseArrived(response.status());
        timers.responseDone(world.monotonicNs());
    }

    /** Request variables end, even where no head of a response is there yet. */
    public void beginResponseRules() {
        variables.beginResponse();
    }

    /** The response is thrown away for another attempt. */
    public void forgetResponse() {
        responseComplete = false;
        response.reset();
        serverConnected = false;
        timers.forgetConnection();
    }

    /** The proxy answers itself: request variables end, response rules see its head. */
    public HttpHead beginOwnResponse() {
        response.reset();
        responseComplete = true;
        variables.beginResponse();
        return response;
    }

    /** The backend was chosen. */
    public void backend(BackendRuntime chosen) {
        backend = chosen;
        section = null;
    }

    /** The server was chosen, or with null given up for another. */
    public void server(@Nullable ServerRuntime chosen) {
        server = chosen;
    }

    /**
     * The chosen server cannot be reached and another one is chosen: the cookie that named it is
     * told in the log as one of a server that is down.
     */
    public void redispatched() {
        server = null;
        persistence.forgetServer();
        figures.redispatched(true);
        if (termination.requestCookie() == Termination.RequestCookie.VALID) {
            termination.requestCookie(Termination.RequestCookie.DOWN);
        }
    }

    /** The connection to the server is usable: its facts are in {@link #serverSide()}. */
    public void serverConnected(boolean connected) {
        serverConnected = connected;
    }

    /** Whether no more input will be waited for. */
    public void inputFinal(boolean isFinal) {
        inputFinal = isFinal;
    }

    public void requestPayload(@Nullable Payload bytes) {
        requestPayload = bytes;
    }

    public void responsePayload(@Nullable Payload bytes) {
        responsePayload = bytes;
    }

    public void requestBody(@Nullable Payload bytes) {
        requestBody = bytes;
    }

    public void responseBody(@Nullable Payload bytes) {
        responseBody = bytes;
    }

    // ---- parts

    public StreamWorld world() {
        return world;
    }

    public StreamTimers timers() {
        return timers;
    }

    public Termination termination() {
        return termination;
    }

    public StreamConnection client() {
        return session.client();
    }

    public StreamConnection serverSide() {
        return serverSide;
    }

    public StreamFigures figures() {
        return figures;
    }

    public PersistenceState persistence() {
        return persistence;
    }

    @Override
    public RuleState ruleState() {
        return ruleState;
    }

    public FrontendRuntime frontendRuntime() {
        return entrance().frontendRuntime();
    }

    /** Where the client came in; only while a session is open. */
    public ListenerRuntime entrance() {
        return Check.present(session.listener, "listener");
    }

    public @Nullable BackendRuntime backendRuntime() {
        return backend;
    }

    public @Nullable ServerRuntime serverRuntime() {
        return server;
    }

    public Proxy frontendConfig() {
        return frontendRuntime().config();
    }

    /**
     * The backend's configuration; the frontend's as long as no backend is chosen, as in HAProxy.
     */
    public Proxy backendConfig() {
        return backend == null ? frontendConfig() : backend.config();
    }

    /** Whether there is no backend besides the frontend: none chosen, or a listen section's own. */
    public boolean isOwnBackend() {
        return backend == null || backend.config().id() == frontendConfig().id();
    }

    /** Counts in the frontend and, when chosen, the backend. */
    public void count(Counter counter) {
        countFrontend(counter);
        countBackend(counter);
    }

    /** Counts in the frontend and its listener only. */
    public void countFrontend(Counter counter) {
        entrance().count(world.loop(), counter, 1);
    }

    /** Counts an amount in the frontend and, when chosen, the backend. */
    public void count(Counter counter, long amount) {
        entrance().count(world.loop(), counter, amount);
        if (backend != null) {
            backend.counters().add(world.loop(), counter, amount);
        }
    }

    /** Counts in the backend, when chosen. */
    public void countBackend(Counter counter) {
        if (backend != null) {
            backend.counters().increment(world.loop(), counter);
        }
    }

    /**
     * The session is over: notes how long it took in the backend and the server. As in HAProxy one
     * that came to no response, or in TCP mode to no connection, does not count.
     */
    public void recordTimes() {
        BackendRuntime used = backend;
        if (used == null) {
            return;
        }
        long connectMs = timers.connectMs();
        long responseMs = used.isHttp() ? timers.responseMs() : 0;
        if (connectMs < 0 || responseMs < 0) {
            return;
        }
        long totalMs = timers.totalMs(world.monotonicNs());
        used.times().record(world.loop(), timers.queueMs(), connectMs, responseMs, totalMs);
        if (server != null) {
            server.times().record(world.loop(), timers.queueMs(), connectMs, responseMs, totalMs);
        }
    }

    /** Counts in the server, when chosen. */
    public void countServer(Counter counter) {
        if (server != null) {
            server.counters().increment(world.loop(), counter);
        }
    }

    // ---- SampleContext

    @Override
    public long wallClockUs() {
        return world.wallClockUs();
    }

    @Override
    public long monotonicNs() {
        return world.monotonicNs();
    }

    @Override
    public ZoneId timeZone() {
        return world.timeZone();
    }

    @Override
    public long nextRandom() {
        return world.nextRandom();
    }

    @Override
    public ProcessFacts process() {
        return world.process();
    }

    @Override
    public ConnectionFacts clientConnection() {
        return session.client();
    }

    @Override
    public @Nullable ListenerRuntime listener() {
        return session.listener;
    }

    @Override
    public @Nullable ConnectionFacts serverConnection() {
        return serverConnected ? serverSide : null;
    }

    @Override
    public @Nullable HttpHead requestHead() {
        return requestComplete ? request : null;
    }

    @Override
    public @Nullable HttpHead responseHead() {
        return responseComplete ? response : null;
    }

    @Override
    public @Nullable Payload requestPayload() {
        return requestPayload;
    }

    @Override
    public @Nullable Payload responsePayload() {
        return responsePayload;
    }

    @Override
    public @Nullable Payload requestBody() {
        return requestBody == null && bodies != null ? bodies.ofRequest() : requestBody;
    }

    @Override
    public @Nullable Payload responseBody() {
        return responseBody == null && bodies != null ? bodies.ofResponse() : responseBody;
    }

    @Override
    public boolean inputIsFinal() {
        return inputFinal;
    }

    @Override
    public FrontendRuntime frontend() {
        return frontendRuntime();
    }

    @Override
    public @Nullable BackendRuntime backend() {
        // As long as none is chosen, a listen section is its own.
        boolean own =
                backend == null && session.listener != null && frontendConfig().backend() != null;
        return own ? proxies().backend(frontendConfig().name()) : backend;
    }

    @Override
    public @Nullable ServerRuntime server() {
        return server;
    }

    @Override
    public io.aplomb.balancer.state.RunningProxies proxies() {
        return world.proxies();
    }

    @Override
    public StreamVariables variables() {
        return variables;
    }

    @Override
    public TrackedCounters tables() {
        return session.tracked();
    }

    @Override
    public StreamCaptures captures() {
        return captures;
    }

    @Override
    public UserLists userLists() {
        return world.userLists();
    }

    @Override
    public @Nullable String compression() {
        return figures.compression();
    }

    @Override
    public @Nullable String uniqueId() {
        UniqueId configured = frontendRuntime().part().uniqueId();
        if (uniqueId == null && configured != null) {
            uniqueId = ""; // for a format that names itself
            String asking = section;
            evaluateIn(frontendConfig());
            uniqueId = configured.format().render(this);
            section = asking;
        }
        return uniqueId;
    }

    @Override
    public boolean firstRequest() {
        return session.firstRequest;
    }

    /** Makes the request or session that begins known to an active run queue. */
    public void beginTask(RunQueue queue, Channel channel) {
        if (queue.isActive() && task() == null) {
            ruleState.task(queue.begin(channel, entrance().bind().options().nice()));
        }
    }

    @Override
    public @Nullable Task task() {
        return ruleState.task();
    }

    @Override
    public int priorityClass() {
        return ruleState.priorityClass();
    }

    @Override
    public int priorityOffsetMs() {
        return ruleState.priorityOffsetMs();
    }

    @Override
    public LogFacts logFacts() {
        return figures;
    }

    @Override
    public void debug(String sink, String line) {
        world.debug(sink, line);
    }
}
