package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.expr.facts.Payload;
import io.aplomb.balancer.model.Proxy;
import io.aplomb.balancer.model.RuleSets;
import io.aplomb.balancer.routing.reply.ErrorKind;
import io.aplomb.balancer.routing.rules.RequestPhases;
import io.aplomb.balancer.routing.rules.Verdict;
import io.aplomb.balancer.routing.rules.Verdict.Plain;
import io.aplomb.balancer.routing.stream.BufferedBodies;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.routing.stream.StreamEnvironment;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.Counter;
import io.aplomb.base.net.IpAddress;
import org.jspecify.annotations.Nullable;

/**
 * Runs a request through the rules of its frontend and backend, resuming after a rule has waited.
 */
final class RequestRules implements BufferedBodies {
    private final Exchange exchange;
    private final Stream stream;
    private final ResponseDownload download;
    private final ExchangeTimeouts timeouts;
    private final BodyWait bodyWait;
    private boolean inBackend;
    private long inspectedSinceMs;

    /** Whether the content rules of the current proxy have run. */
    private boolean contentDone;

    /** As in HAProxy, a request is counted only after the frontend's content rules accept it. */
    private boolean uncounted;

    /** The backend chosen in TCP mode for the first request, or null. */
    private @Nullable BackendRuntime chosen;

    RequestRules(Exchange exchange, Stream stream, ResponseDownload download, BodyWait bodyWait) {
        this.exchange = exchange;
        this.stream = stream;
        this.download = download;
        this.timeouts = new ExchangeTimeouts(stream);
        this.bodyWait = bodyWait;
        stream.bodies(this);
    }

    /**
     * Records that the frontend's content rules already ran in TCP mode, and the backend they
     * chose, if any.
     */
    void upgraded(@Nullable BackendRuntime backend) {
        contentDone = true;
        chosen = backend;
    }

    /** Called when a request head has arrived. */
    void start() {
        uncounted = true;
    }

    /** Runs or resumes the rules. Returns the verdict, or null if the request has no backend. */
    @Nullable Verdict run() {
        int unreadBytes = exchange.upload().hasBody() ? exchange.client().bufferedBytes() : 0;
        RewriteLimit.reserveForBody(exchange.session(), stream.requestBuffer(), unreadBytes);
        Verdict verdict = frontendAndBackend();
        RewriteLimit.restore(stream.requestBuffer());
        return verdict;
    }

    private @Nullable Verdict frontendAndBackend() {
        Verdict verdict = inBackend ? Plain.CONTINUE : frontend();
        if (!verdict.continues()) {
            return verdict;
        }
        return inBackend || enterBackend() ? backend() : null;
    }

    /**
     * Assigns the backend for the log line, as HAProxy does, without running rules on the partial
     * body.
     */
    void bodyAborted() {
        if (!inBackend) {
            enterBackend();
        }
    }

    /** Replaces the backend that the rules chose, without running the new one's rules. */
    void switchBackend(BackendRuntime backend) {
        BackendRuntime previous = stream.backendRuntime();
        if (inBackend && previous != null) {
            previous.sessions().decrement();
        }
        stream.persistence().forgetServer();
        chosen = backend;
        enterBackend();
    }

    /** Called when the request ends. */
    void end() {
        countOnce(Counter.UNADMITTED_REQUESTS);
        leaveBackend();
    }

    /** Makes the next {@link #run} start in the frontend. */
    void leaveBackend() {
        BackendRuntime backend = stream.backendRuntime();
        if (inBackend && backend != null) {
            backend.sessions().decrement();
        }
        inBackend = false;
        contentDone = false;
        chosen = null;
    }

    @Override
    public @Nullable Payload ofRequest() {
        return exchange.state() == ExchangeState.RULES
                ? bodyWait.payload(exchange.client(), exchange.upload(), stream.requestBuffer())
                : null;
    }

    @Override
    public @Nullable Payload ofResponse() {
        return exchange.state() == ExchangeState.AWAITING_RESPONSE
                        || exchange.state() == ExchangeState.AWAITING_CACHE
                ? download.buffered()
                : null;
    }

    private Verdict frontend() {
        Verdict verdict = content(stream.frontendConfig());
        if (verdict.continues()) {
            countOnce(Counter.REQUESTS);
            // Counted only now, so that a client rejected for its rate is admitted again once the
            // rate drops.
            stream.tables().requestArrived();
            verdict = buffering();
        }
        return verdict.continues() ? RequestPhases.frontend(stream) : verdict;
    }

    private void countOnce(Counter counter) {
        if (uncounted) {
            uncounted = false;
            stream.countFrontend(counter);
        }
    }

    private Verdict backend() {
        if (stream.backendConfig().mode() != Proxy.Mode.HTTP) {
            ErrorKind.INTERNAL.record(stream);
            stream.metrics().status(ErrorKind.INTERNAL.status());
            return Plain.CLOSE;
        }
        Verdict verdict = buffering();
        verdict = verdict.continues() ? content(stream.backendConfig()) : verdict;
        verdict = verdict.continues() ? RequestPhases.backend(stream) : verdict;
        return verdict.continues() ? RequestPhases.beforeServer(stream) : verdict;
    }

    /** Waits for the body if an option requires it before the rules. */
    private Verdict buffering() {
        return stream.hasRequestBody()
                        || !BodyWait.precedesRules(stream, inBackend)
                        || (!inBackend && RequestPhases.monitorOf(stream) != null)
                ? Plain.CONTINUE
                : new Verdict.WaitForBody(timeouts.wholeRequestMs(), 0);
    }

    private Verdict content(Proxy proxy) {
        ContentRules.Outcome outcome = ContentRules.Outcome.PASS;
        if (!contentDone && !proxy.rules().tcpRequestContent().isEmpty()) {
            outcome = ContentRules.onRequest(proxy, stream, remainingInspectDelayMs(proxy.rules()));
            if (inBackend && outcome == ContentRules.Outcome.PASS) {
                stream.tables().backendInspected();
            }
        }
        contentDone = outcome != ContentRules.Outcome.PAUSE;
        return switch (outcome) {
            case PASS -> Plain.CONTINUE;
            case PAUSE -> Plain.PAUSE;
            case CLOSE, NO_RESPONSE -> Plain.CLOSE;
            case DROP -> Plain.DROP;
        };
    }

    /** Returns the remaining {@code tcp-request inspect-delay}, or 0 once the body has arrived. */
    private long remainingInspectDelayMs(RuleSets rules) {
        if (rules.inspectDelayMs() == 0 || !exchange.upload().hasBody()) {
            return 0;
        }
        long nowMs = exchange.session().loop().nowMs();
        if (!stream.ruleState().waitsIn(rules.tcpRequestContent())) {
            inspectedSinceMs = nowMs;
        }
        if (bodyWait.isEnough(exchange.client(), exchange.upload(), stream.requestBuffer(), 0)) {
            return 0;
        }
        exchange.client().resumeReading();
        return inspectedSinceMs + rules.inspectDelayMs() - nowMs;
    }

    private boolean enterBackend() {
        BackendRuntime backend = chosen == null ? RequestPhases.chooseBackend(stream) : chosen;
        if (backend == null) {
            return false;
        }
        stream.backend(backend);
        contentDone = stream.isOwnBackend();
        inBackend = true;
        backend.sessions().increment();
        stream.countBackend(Counter.SESSIONS);
        countVisit(backend);
        return true;
    }

    private void countVisit(BackendRuntime backend) {
        StreamEnvironment environment = stream.environment();
        IpAddress client = stream.clientConnection().source();
        if (client != null
                && environment
                        .proxies()
                        .visits()
                        .begins(backend.name(), client, environment.monotonicNs())) {
            stream.countBackend(Counter.VISITS);
        }
    }
}
