package io.aplomb.balancer.routing.stream;

import io.aplomb.balancer.expr.SampleContext;
import io.aplomb.balancer.expr.facts.ConnectionFacts;
import io.aplomb.balancer.expr.facts.LogFacts;
import io.aplomb.balancer.expr.facts.Payload;
import io.aplomb.balancer.expr.facts.ProcessFacts;
import io.aplomb.balancer.expr.facts.UserLists;
import io.aplomb.balancer.model.NginxSettings;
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
 * State of one client connection and its current request, as used by rules, load balancing, logs
 * and statistics. Mutable and reused. Confined to the connection's event loop.
 *
 * <p>Life cycle: {@link #open} on accept; for each request, {@link #requestHead()} is filled, the
 * rules run, the log is written and {@link #resetForNextRequest} is called; finally {@link #close}.
 * State that outlives a request is in the {@link ClientSession}, so between requests a stream can
 * {@link #serve} another client.
 */
public final class Stream implements SampleContext {

    /** {@code set-log-level silent}. */
    public static final int LOG_SILENT = -1;

    /** No rule has set a log level. */
    public static final int LOG_LEVEL_UNSET = -2;

    private final StreamEnvironment environment;
    private final HttpHead request;
    private final HttpHead response;
    private final StreamTimers timers = new StreamTimers();
    private final Termination termination = new Termination();
    private final StreamConnection serverSide = new StreamConnection();
    private final StreamVariables variables;
    private final StreamCaptures captures = new StreamCaptures();
    private final StreamMetrics metrics;
    private final PersistenceState persistence = new PersistenceState();
    private final RuleState ruleState = new RuleState();
    private final @Nullable NginxRequest nginx;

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
     * Creates a stream.
     *
     * @param request the head that the request parser fills
     * @param response the head that the response parser fills
     */
    public Stream(StreamEnvironment environment, HttpHead request, HttpHead response) {
        this.environment = environment;
        this.request = request;
        this.response = response;
        this.session = new ClientSession(environment);
        this.variables =
                new StreamVariables(
                        environment.processVariables(),
                        environment.proxies().config().global().tuning().variables(),
                        session.variables());
        this.metrics = new StreamMetrics(this);
        NginxSettings settings = environment.proxies().config().nginx();
        this.nginx = settings == null ? null : new NginxRequest(this, settings);
    }

    /** Returns the state for an nginx configuration, or null under any other. */
    public @Nullable NginxRequest nginx() {
        return nginx;
    }

    /** Returns the client state that outlives the current request. */
    public ClientSession session() {
        return session;
    }

    /**
     * Switches to another client between requests.
     *
     * @param next a session of the same environment that is new, or idle since some stream's {@link
     *     #resetForNextRequest}
     */
    public void serve(ClientSession next) {
        session = next;
        variables.session(next.variables());
        timers.accepted(next.idleSinceWallUs, next.idleSinceNs);
        if (next.listener != null) {
            declareCaptures(next.listener);
        }
    }

    /**
     * Opens the stream for an accepted client, whose addresses are already in {@link #client()}.
     */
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
        session.idleSinceWallUs = environment.wallClockUs();
        session.idleSinceNs = environment.monotonicNs();
        timers.accepted(session.idleSinceWallUs, session.idleSinceNs);
    }

    /**
     * Opens the stream on a multiplexed connection, sharing its details, session variables and
     * tracked counters.
     *
     * @param parent the connection's own stream, which is closed after this one
     */
    public void openWithin(ListenerRuntime accepting, Stream parent) {
        open(accepting);
        if (nginx != null) {
            parent.session.nginx(environment);
        }
        session.share(parent.session);
        variables.session(session.variables());
    }

    /**
     * Opens the stream for a keep-alive connection that a reload has moved, keeping its session
     * state.
     *
     * @param previous the previous session, between requests; this method closes it
     */
    public void continueFrom(ListenerRuntime accepting, ClientSession previous) {
        open(accepting);
        session.takeOver(previous);
        variables.session(session.variables());
    }

    /** Prepares for the next request on the connection, after the exchange is logged. */
    public void resetForNextRequest() {
        session.tracked().endRequest();
        session.firstRequest = false;
        awaitRequest();
    }

    /** Closes the stream after the connection has closed and its last exchange is logged. */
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
        session.client().clearOverrides();
        captures.clear();
        variables.beginRequest();
        termination.reset();
        metrics.clear();
        persistence.clear();
        ruleState.clear();
        if (nginx != null) {
            nginx.clear();
        }
    }

    // ---- events from the data path

    /** Marks the request head as complete, so that rules can read and edit it. */
    public void requestArrived() {
        requestComplete = true;
        // HAProxy reserves one byte of its buffer for a terminator.
        int logged = environment.proxies().config().global().tuning().logUriBytes() - 1;
        captures.requestLine(request, logged);
        clientMethod = request.methodToken();
        int received = request.targetOffset();
        Authority.normalize(request);
        if (request.targetOffset() != received) {
            captures.normalized(request, logged);
        }
        timers.requestDone(environment.monotonicNs());
        if (nginx != null) {
            nginx.arrived(request);
        }
    }

    /** Returns the head that the request parser fills, whether or not it is complete. */
    public HttpHead requestBuffer() {
        return request;
    }

    public HttpHead responseBuffer() {
        return response;
    }

    /** Records whether the data received in TCP mode is an HTTP request head. */
    public void requestInspected(boolean http) {
        requestComplete = http;
        notHttp = !http;
    }

    /** Resets a TCP mode session for HTTP mode, which parses its input again. */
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

    /** Returns the method that the client sent, which determines how it reads the response. */
    public HttpMethod clientMethod() {
        return clientMethod;
    }

    /**
     * Returns the server that this client last used in a backend if its connection is still open,
     * otherwise null.
     */
    public @Nullable ServerRuntime lastServer(BackendRuntime of) {
        return session.lastServers == null ? null : session.lastServers.get(of.name());
    }

    /** Records that a request has finished with a server, and whether the connection stays open. */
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

    /** Records that the server started an authentication that continues with the next request. */
    public void bindToServer() {
        session.boundToServer = true;
    }

    /** Returns whether a request on this connection was bound to its server. */
    public boolean prefersLastServer() {
        return session.boundToServer;
    }

    /** Sets the section whose expressions are evaluated next. */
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

    /** Sets the source of bodies that no rule has waited for, or null for none. */
    public void bodies(@Nullable BufferedBodies source) {
        bodies = source;
    }

    /** Returns whether the request body was waited for and retained. */
    public boolean hasRequestBody() {
        return requestBody != null;
    }

    /**
     * Marks the response head as complete, so that rules can read and edit it. Request variables go
     * out of scope.
     */
    public void responseArrived() {
        responseComplete = true;
        variables.beginResponse();
        session.tracked().responseArrived(response.status());
        timers.responseDone(environment.monotonicNs());
        if (nginx != null) {
            nginx.localResponse(false);
        }
    }

    /** Ends the scope of request variables, even if there is no response head yet. */
    public void startResponseRules() {
        variables.beginResponse();
    }

    /** Discards the response before a retry. */
    public void forgetResponse() {
        responseComplete = false;
        response.reset();
        serverConnected = false;
        timers.forgetConnection();
    }

    /**
     * Starts a locally generated response and returns its head. Request variables go out of scope.
     */
    public HttpHead startLocalResponse() {
        if (nginx != null) {
            nginx.localResponse(true);
        }
        response.reset();
        responseComplete = true;
        variables.beginResponse();
        return response;
    }

    /** Discards the backend and its response, before the request rules run again. */
    public void leaveBackend() {
        backend = null;
        server = null;
        responseBody = null;
        forgetResponse();
        termination.retract();
        persistence.forgetServer();
        ruleState.leaveBackend();
    }

    /** Sets the chosen backend. */
    public void backend(BackendRuntime chosen) {
        backend = chosen;
        section = null;
    }

    /** Sets the chosen server, or clears it with null. */
    public void server(@Nullable ServerRuntime chosen) {
        server = chosen;
    }

    /**
     * Records a redispatch away from an unreachable server. A cookie that named it is logged as
     * naming a server that is down.
     */
    public void redispatched() {
        server = null;
        persistence.forgetServer();
        metrics.redispatched(true);
        if (termination.requestCookie() == Termination.RequestCookie.VALID) {
            termination.requestCookie(Termination.RequestCookie.DOWN);
        }
    }

    /**
     * Sets whether the server connection is established, with its details in {@link #serverSide()}.
     */
    public void serverConnected(boolean connected) {
        serverConnected = connected;
    }

    /** Sets whether rules must decide without waiting for more input. */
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

    public StreamEnvironment environment() {
        return environment;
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

    public StreamMetrics metrics() {
        return metrics;
    }

    public PersistenceState persistence() {
        return persistence;
    }

    @Override
    public RuleState ruleState() {
        return ruleState;
    }

    public FrontendRuntime frontendRuntime() {
        return acceptingListener().frontendRuntime();
    }

    /** Returns the listener that accepted the client. Requires an open session. */
    public ListenerRuntime acceptingListener() {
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
     * Returns the backend's configuration or, as in HAProxy, the frontend's until a backend is
     * chosen.
     */
    public Proxy backendConfig() {
        return backend == null ? frontendConfig() : backend.config();
    }

    /**
     * Returns whether no separate backend is in use: none is chosen, or it is a listen section's
     * own.
     */
    public boolean isOwnBackend() {
        return backend == null || backend.config().id() == frontendConfig().id();
    }

    /** Increments a counter of the frontend and, if chosen, the backend. */
    public void count(Counter counter) {
        countFrontend(counter);
        countBackend(counter);
    }

    /** Increments a counter of the frontend and its listener. */
    public void countFrontend(Counter counter) {
        acceptingListener().count(environment.loop(), counter, 1);
    }

    /** Adds to a counter of the frontend and, if chosen, the backend. */
    public void count(Counter counter, long amount) {
        acceptingListener().count(environment.loop(), counter, amount);
        if (backend != null) {
            backend.counters().add(environment.loop(), counter, amount);
        }
    }

    /** Increments a counter of the backend, if chosen. */
    public void countBackend(Counter counter) {
        if (backend != null) {
            backend.counters().increment(environment.loop(), counter);
        }
    }

    /**
     * Records the timings of an ended session in its backend and server. As in HAProxy, a session
     * without a response, or without a connection in TCP mode, is not counted.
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
        long totalMs = timers.totalMs(environment.monotonicNs());
        used.times().record(environment.loop(), timers.queueMs(), connectMs, responseMs, totalMs);
        if (server != null) {
            server.times()
                    .record(environment.loop(), timers.queueMs(), connectMs, responseMs, totalMs);
        }
    }

    /** Increments a counter of the server, if chosen. */
    public void countServer(Counter counter) {
        if (server != null) {
            server.counters().increment(environment.loop(), counter);
        }
    }

    // ---- SampleContext

    @Override
    public long wallClockUs() {
        return environment.wallClockUs();
    }

    @Override
    public long monotonicNs() {
        return environment.monotonicNs();
    }

    @Override
    public ZoneId timeZone() {
        return environment.timeZone();
    }

    @Override
    public long nextRandom() {
        return environment.nextRandom();
    }

    @Override
    public ProcessFacts process() {
        return environment.process();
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
        // Until a backend is chosen, a listen section is its own.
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
        return environment.proxies();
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
        return environment.userLists();
    }

    @Override
    public @Nullable String compression() {
        return metrics.compression();
    }

    @Override
    public @Nullable String uniqueId() {
        UniqueId configured = frontendRuntime().part().uniqueId();
        if (uniqueId == null && configured != null) {
            uniqueId = ""; // prevents recursion if the format refers to the id
            String callerSection = section;
            evaluateIn(frontendConfig());
            uniqueId = configured.format().render(this);
            section = callerSection;
        }
        return uniqueId;
    }

    @Override
    public boolean firstRequest() {
        return session.firstRequest;
    }

    /** Registers the new request or session with the run queue, if that is active. */
    public void startTask(RunQueue queue, Channel channel) {
        if (queue.isActive() && task() == null) {
            ruleState.task(queue.startTask(channel, acceptingListener().bind().options().nice()));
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
        return metrics;
    }

    @Override
    public void debug(String sink, String line) {
        environment.debug(sink, line);
    }
}
