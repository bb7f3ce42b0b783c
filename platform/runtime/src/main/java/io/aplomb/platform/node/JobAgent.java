package io.aplomb.platform.node;

import io.aplomb.cluster.agent.ActionResult;
import io.aplomb.cluster.agent.AgentCall;
import io.aplomb.cluster.agent.AgentContext;
import io.aplomb.cluster.agent.AgentPaths;
import io.aplomb.cluster.agent.BatchProgram;
import io.aplomb.cluster.agent.EmergencyStopPlan;
import io.aplomb.cluster.agent.InvalidParameterException;
import io.aplomb.cluster.agent.MonitorResult;
import io.aplomb.cluster.agent.ResourceAgent;
import io.aplomb.cluster.node.ClusterNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The resource agent {@code aplomb:Job}. The node that has the resource starts the job's runs. The
 * cluster moves the resource only after that node or its watchdog has ended them, so runs never
 * overlap. Thread-safe.
 */
public final class JobAgent implements ResourceAgent {
    private final Map<String, JobRunner> runners = new ConcurrentHashMap<>();
    private volatile Optional<ClusterNode> node = Optional.empty();
    private volatile Path state = AgentPaths.DEFAULT_STATE;

    /** Sets the state directory, before the first action. */
    void use(Path directory) {
        state = directory;
    }

    void attach(ClusterNode started) {
        node = Optional.of(started);
    }

    @Override
    public String type() {
        return "Job";
    }

    @Override
    public Set<String> secretParameters() {
        return Set.of("environment");
    }

    @Override
    public boolean leavesProcesses() {
        return false;
    }

    /** Returns the file that marks the resource as started, for a restarted daemon. */
    private static Path marker(AgentContext context) {
        return context.paths().run().resolve("aplomb-job-" + context.call().resource());
    }

    @Override
    public ActionResult start(AgentContext context) throws IOException {
        schedule(context);
        Files.write(marker(context), new byte[0]);
        return ActionResult.DONE;
    }

    private void schedule(AgentContext context) throws InvalidParameterException {
        if (!runners.containsKey(context.call().resource())) {
            try {
                JobRunner runner = new JobRunner(context.paths(), context.call(), () -> node);
                runners.put(context.call().resource(), runner);
                runner.start();
            } catch (IllegalArgumentException | DateTimeException invalid) {
                throw new InvalidParameterException(String.valueOf(invalid.getMessage()));
            }
        }
    }

    @Override
    public MonitorResult monitor(AgentContext context) throws IOException {
        if (!Files.exists(marker(context))) {
            return new MonitorResult.Stopped("");
        }
        schedule(context);
        return MonitorResult.RUNNING;
    }

    @Override
    public ActionResult stop(AgentContext context) throws IOException, InterruptedException {
        JobRunner runner = runners.remove(context.call().resource());
        if (runner != null) {
            runner.finish(Duration.ofMillis(context.call().timeoutMs() / 2));
        }
        new BatchProgram(context.paths(), context.call()).stop();
        Files.deleteIfExists(marker(context));
        return ActionResult.DONE;
    }

    @Override
    public Optional<EmergencyStopPlan> emergencyStopPlan(AgentCall call) {
        return new BatchProgram(AgentPaths.of("", state), call).emergencyStopPlan();
    }

    /** Ends the threads. The next daemon finds the runs in progress. */
    void close() {
        runners.values().forEach(JobRunner::close);
    }
}
