package io.aplomb.balancer.upstream;

import io.aplomb.balancer.model.BackendPart;
import io.aplomb.balancer.model.Balance;
import io.aplomb.balancer.state.BackendLog;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.Counter;
import io.aplomb.balancer.state.Ejections;
import io.aplomb.balancer.state.Safeguards;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.balancer.state.names.ConfiguredNames;
import io.aplomb.balancer.transport.Loop;
import io.aplomb.balancer.upstream.balance.MovingAverage;
import io.aplomb.balancer.upstream.resilience.CircuitBreaker;
import io.aplomb.balancer.upstream.resilience.RetryBudget;
import io.aplomb.http.HttpHead;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Tells a backend's {@link Safeguards} and its balancer how one request fares. Each attempt counts
 * for its server; only the last counts for the circuit breaker. On the stream's loop.
 */
final class Attempts {
    private static final double NS_PER_US = 1_000;

    /**
     * A failure counts as a slow answer, or a server that fails at once would attract everybody.
     */
    private static final double PENALTY_FACTOR = 4;

    private static final double MIN_PENALTY_US = 100_000;
    private static final double MAX_PENALTY_US = 600_000_000;
    private static final Pattern LOAD = Pattern.compile("([0-9]{1,9}(?:\\.[0-9]{1,20})?)%?");

    private final Loop loop;
    private final BackendRuntime backend;
    private final Safeguards safeguards;
    private final BackendLog log;
    private long permit = CircuitBreaker.NO_PERMIT;

    /** The server of the attempt that has no result yet. */
    private @Nullable ServerRuntime pending;

    private long begunNs;
    private boolean lastFailed;

    private Attempts(Loop loop, BackendRuntime backend, BackendLog log) {
        this.loop = loop;
        this.backend = backend;
        this.safeguards = backend.safeguards();
        this.log = log;
    }

    /** Null where nothing in the backend depends on results. */
    static @Nullable Attempts on(BackendRuntime backend, Loop loop, BackendLog log) {
        BackendPart part = backend.part();
        boolean wanted =
                part.resilience() != null
                        || part.balance() instanceof Balance.LeastTime
                        || part.balance() instanceof Balance.LoadHeader;
        return wanted ? new Attempts(loop, backend, log) : null;
    }

    /** Whether the request may go to a server at all. */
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
            safeguards.ejections().review(loop.nowMs(), log);
        }
        return true;
    }

    /** Takes a retry from the budget; false when that is spent. */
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

    void begin(ServerRuntime server) {
        pending = server;
        begunNs = loop.nowNs();
    }

    /** In TCP mode that is all there is to know. */
    void connected() {
        if (!backend.isHttp()) {
            succeeded();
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
        if (safeguards.breaker() != null && safeguards.breaker().succeeded(permit, loop.nowMs())) {
            warn("circuit breaker is closed, requests pass again");
        }
        permit = CircuitBreaker.NO_PERMIT;
    }

    /** The attempt failed, unless it has its result already. */
    void failed() {
        ServerRuntime server = pending;
        if (server == null) {
            return;
        }
        pending = null;
        lastFailed = true;
        MovingAverage time = server.feedback().timeUs();
        double penaltyUs =
                Math.clamp(PENALTY_FACTOR * time.value(), MIN_PENALTY_US, MAX_PENALTY_US);
        time.add(Math.max(elapsedUs(), penaltyUs), loop.nowMs());
        // Its own backend's: the request may have waited through a reload.
        Ejections ejections = server.backendRuntime().safeguards().ejections();
        if (ejections != null && ejections.failed(server, loop.nowMs(), log)) {
            count(Counter.EJECTIONS);
            server.counters().increment(loop.index(), Counter.EJECTIONS);
        }
    }

    /**
     * No further attempt follows.
     *
     * @param unreachable whether it ends because no server could be had
     */
    void end(boolean unreachable) {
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

    /** Never zero, though the loop's clock stands still for a round. */
    private double elapsedUs() {
        return Math.max(1, (loop.nowNs() - begunNs) / NS_PER_US);
    }

    private void count(Counter counter) {
        backend.counters().increment(loop.index(), counter);
    }

    private void warn(String what) {
        log.warn(backend, "Backend %s: %s.".formatted(backend.name(), what));
    }
}
