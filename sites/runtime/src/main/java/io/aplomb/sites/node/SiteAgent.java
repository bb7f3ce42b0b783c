package io.aplomb.sites.node;

import io.aplomb.cluster.agent.ActionResult;
import io.aplomb.cluster.agent.AgentCall;
import io.aplomb.cluster.agent.AgentContext;
import io.aplomb.cluster.agent.EmergencyStopPlan;
import io.aplomb.cluster.agent.MonitorResult;
import io.aplomb.cluster.agent.ResourceAgent;
import io.aplomb.host.time.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * The resource agent {@code aplomb:Site}. Its start delays that of the site's databases and
 * application until a site that has been down knows whether it still has the ticket.
 */
public final class SiteAgent implements ResourceAgent {

    /** The name of the agent. */
    public static final String TYPE = "Site";

    private static final long POLL_MS = 50;

    /** A start that fails would hold up nothing, so it ends well before its timeout. */
    private static final long LIMIT_MS = 60_000;

    private final Optional<Sites> sites;

    /** Creates an agent that only supplies metadata. The daemon uses {@link Sites#agent}. */
    public SiteAgent() {
        this.sites = Optional.empty();
    }

    SiteAgent(Sites sites) {
        this.sites = Optional.of(sites);
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public boolean leavesProcesses() {
        return false;
    }

    @Override
    public ActionResult start(AgentContext context) throws IOException, InterruptedException {
        new Poll(Duration.ofMillis(LIMIT_MS), POLL_MS).until(this::isSettled);
        Files.createDirectories(context.paths().run());
        Files.writeString(marker(context), "");
        return ActionResult.DONE;
    }

    /**
     * Returns whether the site has settled. A start that fails would hold up nothing, so an error
     * counts as not yet.
     */
    private boolean isSettled() {
        try {
            return sites.isEmpty() || sites.get().isSettled();
        } catch (IOException _) {
            return false;
        }
    }

    @Override
    public ActionResult stop(AgentContext context) throws IOException {
        Files.deleteIfExists(marker(context));
        return ActionResult.DONE;
    }

    @Override
    public MonitorResult monitor(AgentContext context) {
        return Files.exists(marker(context))
                ? new MonitorResult.Running(false)
                : new MonitorResult.Stopped("");
    }

    @Override
    public Optional<EmergencyStopPlan> emergencyStopPlan(AgentCall call) {
        return Optional.empty();
    }

    private static Path marker(AgentContext context) {
        return context.paths()
                .run()
                .resolve("aplomb-site-" + context.call().resource() + ".started");
    }
}
