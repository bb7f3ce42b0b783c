package io.aplomb.balancer.upstream;

import io.aplomb.balancer.model.BackendPart;
import io.aplomb.balancer.model.Balance;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.state.BackendLog;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.Counter;
import io.aplomb.balancer.state.Ejections;
import io.aplomb.balancer.state.ResilienceState;
import io.aplomb.balancer.state.ServerRequest;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.balancer.state.names.ConfiguredNames;
import io.aplomb.balancer.transport.Loop;
import io.aplomb.balancer.upstream.balance.MovingAverage;
import io.aplomb.balancer.upstream.resilience.CircuitBreaker;
import io.aplomb.balancer.upstream.resilience.PeerComparison.Result;
import io.aplomb.balancer.upstream.resilience.RequestClassifier.Request;
import io.aplomb.balancer.upstream.resilience.RetryBudget;
import io.aplomb.http.HttpHead;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reporter of one request's outcomes to its backend's {@link ResilienceState} and load balancer.
 * Every attempt counts for its server, but only the last counts for the circuit breaker. Confined
 * to the stream's event loop.
 */
final class Attempts {
    private static final double NS_PER_US = 1_000;

    /**
     * A failure counts as a slow response; otherwise a server that fails fast would attract all
     * requests.
     */
    private static final double PENALTY_FACTOR = 4;

    private static final double MIN_PENALTY_US = 100_000;
    private static final double MAX_PENALTY_US = 600_000_000;
    private static final Pattern LOAD = Pattern.compile("([0-9]{1,9}(?:\\.[0-9]{1,20})?)%?");

    private final Loop loop;
    private final BackendRuntime backend;
    private final ResilienceState safeguards;
    private final BackendLog log;
    private final @Nullable ComparedRequest compared;
    private final @Nullable ClassifiedRequest classified;
    private long permit = CircuitBreaker.NO_PERMIT;

    /** The server of the attempt in progress. */
    private @Nullable ServerRuntime pending;

    private long startedNs;
    private boolean lastFailed;

    private Attempts(
            Loop loop,
            BackendRuntime backend,
            BackendLog log,
            Dispatch.Owner owner,
            Stream stream) {
        this.loop = loop;
        this.backend = backend;
        this.safeguards = backend.safeguards();
        this.log = log;
        ResilienceState.Classification classification = safeguards.classification();
        if (classification == null) {
            this.compared = null;
            this.classified = null;
            return;
        }
        Request request = ClassifiedRequest.describe(owner, stream);
        this.compared =
                safeguards.relative() == null
                        ? null
                        : new ComparedRequest(
                                loop, safeguards.relative(), log, stream, request.repeatable());
        this.classified =
                new ClassifiedRequest(loop, classification, owner, stream, request, compared);
    }

    /** Returns a reporter, or null if nothing in the backend depends on outcomes. */
    static @Nullable Attempts on(
            BackendRuntime backend,
            Loop loop,
            BackendLog log,
            Dispatch.Owner owner,
            Stream stream) {
        BackendPart part = backend.part();
        boolean needed =
                part.resilience() != null
                        || backend.safeguards().classification() != null
                        || part.balance() instanceof Balance.LeastTime
                        || part.balance() instanceof Balance.LoadHeader;
        return needed ? new Attempts(loop, backend, log, owner, stream) : null;
    }

    /** Returns whether the circuit breaker allows the request. */
    boolean admit() {
        if (safeguards.breaker() != null) {
            permit = safeguards.breaker().admit(loop.nowMs());
            if (permit == CircuitBreaker.NO_PERMIT) {
                count(Counter.CIRCUIT_DENIED);
                return false;
            }
        }
        if (safeguards.budget() != null) {
            safeguards.budget().deposit(loop.nowMs());
        }
        if (safeguards.ejections() != null) {
            safeguards.ejections().restoreExpired(loop.nowMs(), log);
        }
        return true;
    }

    /** Withdraws a retry from the budget. Returns false if the budget is exhausted. */
    boolean mayRetry() {
        RetryBudget budget = safeguards.budget();
        if (budget == null || budget.withdraw(loop.nowMs())) {
            return true;
        }
        count(Counter.RETRIES_DENIED);
        if (budget.shouldLog(loop.nowMs())) {
            warn("retry budget is spent, failures are not retried");
        }
        return false;
    }

    /** See {@link ComparedRequest#direct}. */
    void direct(ServerRequest selection, boolean mayRetry) {
        if (compared != null) {
            compared.direct(selection, mayRetry);
        }
    }

    boolean awaitsPeer() {
        return compared != null && compared.awaitsPeer();
    }

    void start(ServerRuntime server) {
        if (classified != null) {
            classified.start(server);
        }
        pending = server;
        startedNs = loop.nowNs();
    }

    /** Records an established connection, which counts as success in TCP mode. */
    void connected() {
        if (!backend.isHttp()) {
            succeeded();
        } else if (classified != null) {
            classified.connected();
        }
    }

    void answered(HttpHead response) {
        if (pending != null
                && backend.part().balance() instanceof Balance.LoadHeader(String name)) {
            Matcher load = LOAD.matcher(response.firstValue(ConfiguredNames.field(name)));
            if (load.matches()) {
                double percent = Math.min(100, Double.parseDouble(load.group(1)));
                pending.feedback().loadPercent().add(percent, loop.nowMs());
            }
        }
        // As for "observe layer7" (manual 5.2): any client can provoke 501 and 505.
        int status = response.status();
        if (status >= 500 && status != 501 && status != 505) {
            failed();
        } else {
            succeeded();
        }
    }

    private void succeeded() {
        ServerRuntime server = pending;
        if (server == null) {
            return;
        }
        pending = null;
        server.feedback().timeUs().add(elapsedUs(), loop.nowMs());
        server.feedback().outlier().succeeded();
        if (classified != null) {
            classified.finish(Result.SUCCESS);
        }
        if (safeguards.breaker() != null && safeguards.breaker().succeeded(permit, loop.nowMs())) {
            warn("circuit breaker is closed, requests pass again");
        }
        permit = CircuitBreaker.NO_PERMIT;
    }

    /** Records a failure, unless the attempt already has a result. */
    void failed() {
        ServerRuntime server = pending;
        if (server == null) {
            return;
        }
        pending = null;
        lastFailed = true;
        if (classified != null) {
            classified.finish(Result.ERROR);
        }
        MovingAverage time = server.feedback().timeUs();
        double penaltyUs =
                Math.clamp(PENALTY_FACTOR * time.value(), MIN_PENALTY_US, MAX_PENALTY_US);
        time.add(Math.max(elapsedUs(), penaltyUs), loop.nowMs());
        // Use the server's own backend, because a reload may have happened while the request
        // waited.
        Ejections ejections = server.backendRuntime().safeguards().ejections();
        if (ejections != null && ejections.failed(server, loop.nowMs(), log)) {
            count(Counter.EJECTIONS);
            server.counters().increment(loop.index(), Counter.EJECTIONS);
        }
    }

    /**
     * Records that no further attempt follows.
     *
     * @param unreachable whether the request ends because no server was reachable
     */
    void end(boolean unreachable) {
        if (classified != null) {
            classified.end(unreachable);
        }
        CircuitBreaker breaker = safeguards.breaker();
        if (breaker == null || permit == CircuitBreaker.NO_PERMIT) {
            return;
        }
        if (!unreachable && !lastFailed) {
            breaker.abandoned(permit);
        } else if (breaker.failed(permit, loop.nowMs())) {
            count(Counter.CIRCUIT_TRIPS);
            warn("circuit breaker is open, requests are refused");
        }
        permit = CircuitBreaker.NO_PERMIT;
    }

    /**
     * Returns the duration of the attempt, which is at least 1 although the loop's clock is
     * constant within a round.
     */
    private double elapsedUs() {
        return Math.max(1, (loop.nowNs() - startedNs) / NS_PER_US);
    }

    private void count(Counter counter) {
        backend.counters().increment(loop.index(), counter);
    }

    private void warn(String message) {
        log.warn(backend, "Backend %s: %s.".formatted(backend.name(), message));
    }
}
