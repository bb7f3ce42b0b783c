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
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.Counter;
import org.jspecify.annotations.Nullable;

/**
 * Takes a request through the rules of its frontend and backend, going on where they have waited.
 */
final class RequestRules implements BufferedBodies {
    private final Exchange exchange;
    private final Stream stream;
    private final ResponseDownload download;
    private final ExchangeTimeouts timeouts;
    private final BodyWait bodyWait;
    private boolean inBackend;
    private long inspectedSinceMs;

    /** The content rules of the proxy it is in have run. */
    private boolean contentDone;

    /** As in HAProxy, a request counts once the frontend's content rules have let it pass. */
    private boolean uncounted;

    /** Chosen in TCP mode for the first request, or null. */
    private @Nullable BackendRuntime chosen;

    RequestRules(Exchange exchange, Stream stream, ResponseDownload download, BodyWait bodyWait) {
        this.exchange = exchange;
        this.stream = stream;
        this.download = download;
        this.timeouts = new ExchangeTimeouts(stream);
        this.bodyWait = bodyWait;
        stream.bodies(this);
    }

    /** The frontend's content rules have run in TCP mode, and may have led to a backend. */
    void upgraded(@Nullable BackendRuntime backend) {
        contentDone = true;
        chosen = backend;
    }

    /** The head of a request is there. */
    void begin() {
        uncounted = true;
    }

    /** What becomes of the request; null when it has no backend. */
    @Nullable Verdict run() {
        int unreadBytes = exchange.upload().hasBody() ? exchange.client().bufferedBytes() : 0;
        RewriteRoom.share(exchange.session(), stream.requestBuffer(), unreadBytes);
        Verdict verdict = frontendAndBackend();
        RewriteRoom.reclaim(stream.requestBuffer());
        return verdict;
    }

    private @Nullable Verdict frontendAndBackend() {
        Verdict verdict = inBackend ? Plain.CONTINUE : frontend();
        if (!verdict.goesOn()) {
            return verdict;
        }
        return inBackend || enterBackend() ? backend() : null;
    }

    /** As in HAProxy, the request is logged with its backend; but no rule acts on half a body. */
    void bodyAborted() {
        if (!inBackend) {
            var _ = enterBackend();
        }
    }

    /** The request is over. */
    void end() {
        countOnce(Counter.UNADMITTED_REQUESTS);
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
        return exchange.state() == ExchangeState.AWAITING_RESPONSE ? download.buffered() : null;
    }

    private Verdict frontend() {
        Verdict verdict = content(stream.frontendConfig());
        if (verdict.goesOn()) {
            countOnce(Counter.REQUESTS);
            // Not before: a client that is rejected for its rate gets in again when that has sunk.
            stream.tables().requestArrived();
            verdict = buffering();
        }
        return verdict.goesOn() ? RequestPhases.frontend(stream) : verdict;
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
            stream.figures().status(ErrorKind.INTERNAL.status());
            return Plain.CLOSE;
        }
        Verdict verdict = buffering();
        verdict = verdict.goesOn() ? content(stream.backendConfig()) : verdict;
        verdict = verdict.goesOn() ? RequestPhases.backend(stream) : verdict;
        return verdict.goesOn() ? RequestPhases.beforeServer(stream) : verdict;
    }

    /** Waits for the body where an option wants it before the rules. */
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
            outcome = ContentRules.onRequest(proxy, stream, patienceMs(proxy.rules()));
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

    /** What is left of {@code tcp-request inspect-delay}; nothing once the body is there. */
    private long patienceMs(RuleSets rules) {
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

        return true;
    }
}
