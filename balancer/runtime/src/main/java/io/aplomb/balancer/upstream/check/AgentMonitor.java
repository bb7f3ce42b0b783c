package io.aplomb.balancer.upstream.check;

import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.balancer.transport.PipelineErrors;
import io.aplomb.balancer.upstream.health.AgentReply;
import io.aplomb.balancer.upstream.health.CheckResult;
import io.aplomb.balancer.upstream.health.CheckStatus;
import io.aplomb.balancer.upstream.health.ServerHealth;
import java.util.concurrent.ThreadLocalRandom;

/** Runs the agent check of one server periodically ({@code agent-check}). */
final class AgentMonitor implements AutoCloseable {

    private final HealthChecks checks;
    private final ServerRuntime server;
    private final BackendRuntime backend;
    private final long interMs;
    private final int spreadPercent;
    private final PeriodicTask task = new PeriodicTask(this::checkIfDue, this::delayMs);

    /**
     * Creates the monitor.
     *
     * @param interMs the {@code agent-inter} interval
     */
    AgentMonitor(HealthChecks checks, ServerRuntime server, long interMs, int spreadPercent) {
        this.checks = checks;
        this.server = server;
        this.backend = server.backendRuntime();
        this.interMs = interMs;
        this.spreadPercent = spreadPercent;
    }

    void start(long delayMs) {
        task.start("agent " + backend.name() + "/" + server.name(), delayMs);
    }

    @Override
    public void close() {
        task.close();
    }

    private void checkIfDue() {
        if (!backend.read(server, ServerHealth::isAgentCheckDue)) {
            return;
        }
        backend.read(
                server,
                health -> {
                    health.agentCheckStarted();
                    return health;
                });
        runCheck();
    }

    private void onResult(AgentReply answer) {
        if (!task.isClosed()) {
            checks.change(server, health -> health.agentEnded(answer, checks.nowMs()));
        }
    }

    private void runCheck() {
        try {
            AgentCheck.of(server, interMs).run(checks.dialer(), this::onResult);
        } catch (RuntimeException bug) {
            // An unexpected exception must not stop the server's agent checks.
            PipelineErrors.reportBug(
                    "the agent check of %s/%s has failed".formatted(backend.name(), server.name()),
                    bug);
            onResult(
                    new AgentReply.Failure(
                            new CheckResult(CheckStatus.SOCKET_ERROR, 0, -1, String.valueOf(bug))));
        }
    }

    private long delayMs() {
        double random = ThreadLocalRandom.current().nextDouble();
        return backend.read(server, health -> health.nextAgentCheckDelayMs(spreadPercent, random));
    }
}
