package io.aplomb.databases.node;

import io.aplomb.cluster.agent.ActionResult;
import io.aplomb.cluster.agent.AgentCall;
import io.aplomb.cluster.agent.AgentContext;
import io.aplomb.cluster.agent.AgentPaths;
import io.aplomb.cluster.agent.EmergencyStopPlan;
import io.aplomb.cluster.agent.Failure;
import io.aplomb.cluster.agent.MonitorResult;
import io.aplomb.cluster.agent.ResourceAgent;
import io.aplomb.cluster.watchdog.StopStep;
import io.aplomb.host.time.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The resource agent {@code aplomb:Database}. A started instance is the permission to run the
 * node's member of a replica set, under the node's lease. The member recovers its server itself,
 * and the set elects its primary itself; the promoted role only mirrors the result, for constraints
 * and status output.
 */
public final class DatabaseAgent implements ResourceAgent {
    /** The name of the agent. */
    public static final String TYPE = "Database";

    private final Databases databases;

    /** Creates an agent that only supplies metadata. The daemon uses {@link Databases#agent}. */
    public DatabaseAgent() {
        this(new Databases(AgentPaths.DEFAULT_STATE));
    }

    DatabaseAgent(Databases databases) {
        this.databases = databases;
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public Set<String> secretParameters() {
        return Set.of("password");
    }

    @Override
    public boolean leavesProcesses() {
        return false;
    }

    @Override
    public ActionResult start(AgentContext context) throws IOException, InterruptedException {
        String name = name(context);
        if (!databases.hasMember(name)) {
            return Failure.of(
                    Failure.Kind.NOT_INSTALLED,
                    "this node is no member of a set '%s'; see aplomb db create".formatted(name));
        }
        Files.deleteIfExists(promotedMarker(context));
        databases.start(name);
        return ActionResult.DONE;
    }

    @Override
    public ActionResult stop(AgentContext context) throws IOException, InterruptedException {
        databases.stop(name(context), Duration.ofMillis(context.call().timeoutMs()));
        return demote(context);
    }

    @Override
    public MonitorResult monitor(AgentContext context) throws IOException, InterruptedException {
        return databases.monitor(name(context))
                ? new MonitorResult.Running(Files.exists(promotedMarker(context)))
                : new MonitorResult.Stopped("");
    }

    @Override
    public ActionResult promote(AgentContext context) throws IOException {
        Files.writeString(promotedMarker(context), "");
        return ActionResult.DONE;
    }

    @Override
    public ActionResult demote(AgentContext context) throws IOException {
        Files.deleteIfExists(promotedMarker(context));
        return ActionResult.DONE;
    }

    /**
     * Returns the plan that kills the server. Only SIGKILL keeps every engine from answering a
     * commit that waits for a replica.
     */
    @Override
    public Optional<EmergencyStopPlan> emergencyStopPlan(AgentCall call) {
        List<StopStep.Target> targets = databases.targets(call.resource());
        StopStep kill = new StopStep.Kill(targets.getFirst(), 0, call.timeoutMs());
        return Optional.of(new EmergencyStopPlan(List.of(), List.of(kill), List.of(), targets));
    }

    /**
     * Waits for the node, and returns the name of the resource. An action can arrive while the
     * daemon is still starting its node. Its timeout ends the wait.
     */
    private String name(AgentContext context) throws InterruptedException {
        new Poll(Poll.UNTIL_INTERRUPTED).until(databases::isAttached);
        return context.call().resource();
    }

    private static Path promotedMarker(AgentContext context) {
        return context.paths()
                .run()
                .resolve("aplomb-database-" + context.call().resource() + ".promoted");
    }
}
