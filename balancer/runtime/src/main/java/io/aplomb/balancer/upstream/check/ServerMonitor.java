package io.aplomb.balancer.upstream.check;

import io.aplomb.balancer.model.HealthCheck;
import io.aplomb.balancer.model.ProcessLimits;
import io.aplomb.balancer.model.ServerCheck;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.balancer.state.TrafficObserver;
import io.aplomb.balancer.tls.CheckTls;
import io.aplomb.balancer.transport.PipelineErrors;
import io.aplomb.balancer.upstream.health.CheckResult;
import io.aplomb.balancer.upstream.health.CheckStatus;
import io.aplomb.balancer.upstream.health.HealthEffect;
import io.aplomb.balancer.upstream.health.ServerHealth;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;

/**
 * Checks one server periodically. With {@code observe}, it also counts errors in live traffic; at
 * the error limit, the next check runs after {@code fastinter}.
 */
final class ServerMonitor implements TrafficObserver, AutoCloseable {

    /** The time for a response from a server that the clients of another balancer may overload. */
    private static final long IDLE_ANSWER_MS = 20_000;

    /** The same time once the previous check has been slow too, and the queue may be growing. */
    private static final long SLOW_ANSWER_MS = 60_000;

    private static final long IDLE_POLL_MS = 100;

    private final HealthChecks checks;
    private final ServerRuntime server;
    private final BackendRuntime backend;
    private final ServerCheck settings;
    private final Supplier<CheckTls> tlsContext;
    private final int spreadPercent;
    private final PeriodicTask task = new PeriodicTask(this::checkIfDue, this::delayMs);

    /** Whether the previous check got no response. It belongs to the task. */
    private boolean timedOut;

    /** Whether the previous check was repeated. It belongs to the task. */
    private boolean repeated;

    ServerMonitor(
            HealthChecks checks,
            ServerRuntime server,
            Supplier<CheckTls> tlsContext,
            int spreadPercent) {
        this.checks = checks;
        this.server = server;
        this.backend = server.backendRuntime();
        this.settings = server.config().check();
        this.tlsContext = tlsContext;
        this.spreadPercent = spreadPercent;
    }

    void start(long delayMs) {
        task.start("check " + backend.name() + "/" + server.name(), delayMs);
    }

    @Override
    public void close() {
        task.close();
    }

    private long delayMs() {
        double random = ThreadLocalRandom.current().nextDouble();
        return backend.read(server, health -> health.nextCheckDelayMs(spreadPercent, random));
    }

    private void checkIfDue() {
        if (!backend.read(server, ServerHealth::isCheckDue)) {
            return;
        }
        backend.read(
                server,
                health -> {
                    health.checkStarted();
                    return health;
                });
        CheckResult first = excused(run(CheckTimeouts.of(server)));
        boolean repeats =
                first.status() == CheckStatus.L7_TIMEOUT
                        && !(timedOut && server.isUp())
                        && backend.safeguards().isIdle();
        CheckResult result = repeats ? repeatWhileIdle().orElse(first) : first;
        repeated = repeats;
        timedOut = result.status() == CheckStatus.L7_TIMEOUT;
        if (!task.isClosed()) {
            checks.change(server, health -> health.checkEnded(result, checks.nowMs()));
        }
    }

    private CheckResult excused(CheckResult result) {
        boolean overloaded =
                switch (result.status()) {
                    case L4_TIMEOUT ->
                            backend.safeguards().excusesTimeout(server, result.durationMs());
                    case L7_TIMEOUT ->
                            backend.safeguards().excusesCheck(server, result.durationMs());
                    default -> false;
                };
        return overloaded
                ? new CheckResult(
                        CheckStatus.L4_OK,
                        0,
                        result.durationMs(),
                        "timeout, but the server answers requests")
                : result;
    }

    /** Repeats a check with a long timeout. Returns empty as soon as the backend has a client. */
    private Optional<CheckResult> repeatWhileIdle() {
        CheckTimeouts times =
                new CheckTimeouts(
                        CheckTimeouts.of(server).connectMs(),
                        repeated ? SLOW_ANSWER_MS : IDLE_ANSWER_MS);
        FutureTask<CheckResult> check = new FutureTask<>(() -> run(times));
        Thread thread = Thread.startVirtualThread(check);
        try {
            while (backend.safeguards().isIdle() && !task.isClosed()) {
                if (thread.join(Duration.ofMillis(IDLE_POLL_MS))) {
                    return Optional.of(check.resultNow());
                }
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        return Optional.empty();
    }

    private CheckResult run(CheckTimeouts times) {
        try {
            HealthCheck.Program program = backend.part().check().program();
            if (program != null) {
                long timeoutMs = times.connectMs();
                ProcessLimits limits = checks.proxies().config().global().process().limits();
                return new ProgramCheck(program, server, timeoutMs, limits.allowsSetuid()).run();
            }
            int bufferBytes = checks.proxies().config().global().tuning().bufferSizeBytes();
            CheckPlan.Setting setting =
                    new CheckPlan.Setting(tlsContext, bufferBytes, checks.process().nodeName());
            CheckPlan plan = CheckPlan.of(server, setting, times);
            CheckContext context = new CheckContext(server, checks);
            return new CheckRun(plan, context, checks.dialer()).run();
        } catch (RuntimeException bug) {
            // An unexpected exception must not stop the server's checks.
            PipelineErrors.reportBug(
                    "the check of %s/%s has failed".formatted(backend.name(), server.name()), bug);
            return new CheckResult(CheckStatus.SOCKET_ERROR, 0, -1, String.valueOf(bug));
        }
    }

    // Event loops call the following methods for live traffic.

    @Override
    public void connected() {
        if (settings.observe() == ServerCheck.Observe.LAYER4) {
            succeeded();
        }
    }

    @Override
    public void connectionFailed() {
        if (settings.observe() != ServerCheck.Observe.NONE) {
            failed("L4 unsuccessful connection");
        }
    }

    @Override
    public void responseReceived(int status) {
        if (settings.observe() != ServerCheck.Observe.LAYER7) {
            return;
        }
        // Manual 5.2, "observe": 100-499, 501 and 505 are valid responses.
        boolean good = status >= 100 && (status < 500 || status == 501 || status == 505);
        if (good) {
            succeeded();
        } else {
            failed("Wrong http response");
        }
    }

    @Override
    public void responseFailed(String cause) {
        if (settings.observe() == ServerCheck.Observe.LAYER7) {
            failed(cause);
        }
    }

    private void succeeded() {
        backend.read(
                server,
                health -> {
                    health.trafficSucceeded();
                    return health;
                });
    }

    private void failed(String cause) {
        checks.observed(
                server,
                health -> {
                    long reached = health.errorLimitsReached();
                    List<HealthEffect> effects = health.trafficFailed(cause, checks.nowMs());
                    if (health.errorLimitsReached() > reached && settings.fastInterMs() > 0) {
                        task.runWithin(settings.fastInterMs());
                    }
                    return effects;
                });
    }
}
