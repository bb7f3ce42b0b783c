package io.aplomb.storage.mirror.node;

import io.aplomb.cluster.agent.ActionResult;
import io.aplomb.cluster.agent.AgentCall;
import io.aplomb.cluster.agent.AgentContext;
import io.aplomb.cluster.agent.AgentPaths;
import io.aplomb.cluster.agent.EmergencyStopPlan;
import io.aplomb.cluster.agent.Failure;
import io.aplomb.cluster.agent.MonitorResult;
import io.aplomb.cluster.agent.ResourceAgent;
import io.aplomb.host.time.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;

/**
 * The resource agent {@code aplomb:Mirror}. A started instance runs the node's member. The promoted
 * role follows the committed direction, so that other resources can depend on the source.
 */
public final class MirrorAgent implements ResourceAgent {

    public static final String TYPE = "Mirror";

    private static final long POLL_MS = 20;

    private final Mirrors mirrors;

    /** Creates an agent that only supplies metadata. The daemon uses {@link Mirrors#agent}. */
    public MirrorAgent() {
        this(new Mirrors(AgentPaths.DEFAULT_STATE));
    }

    MirrorAgent(Mirrors mirrors) {
        this.mirrors = mirrors;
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
        String name = name(context);
        if (!mirrors.hasMember(name)) {
            return Failure.of(
                    Failure.Kind.NOT_INSTALLED,
                    "this node is no end of a mirror '%s'; see aplomb mirror create"
                            .formatted(name));
        }
        mirrors.start(name);
        return ActionResult.DONE;
    }

    @Override
    public ActionResult stop(AgentContext context) throws IOException, InterruptedException {
        mirrors.stop(name(context));
        return ActionResult.DONE;
    }

    @Override
    public MonitorResult monitor(AgentContext context) throws IOException, InterruptedException {
        String name = name(context);
        return mirrors.monitor(name)
                ? new MonitorResult.Running(Files.exists(mirrors.files(name).promoted()))
                : new MonitorResult.Stopped("");
    }

    /** Waits until the source is writable, or no longer meant to be. */
    @Override
    public ActionResult promote(AgentContext context) throws IOException, InterruptedException {
        String name = name(context);
        new Poll(Poll.UNTIL_INTERRUPTED, POLL_MS)
                .until(() -> !mirrors.member(name).isBecomingWritable());
        Files.writeString(mirrors.files(name).promoted(), "");
        return ActionResult.DONE;
    }

    @Override
    public ActionResult demote(AgentContext context) throws IOException, InterruptedException {
        Files.deleteIfExists(mirrors.files(name(context)).promoted());
        return ActionResult.DONE;
    }

    /**
     * Returns no plan. All data of a run passes through the daemon, so rsync cannot go on without
     * it.
     */
    @Override
    public Optional<EmergencyStopPlan> emergencyStopPlan(AgentCall call) {
        return Optional.empty();
    }

    /**
     * Waits for the node, and returns the name of the resource. An action can arrive while the
     * daemon is still starting its node. Its timeout ends the wait.
     */
    private String name(AgentContext context) throws InterruptedException {
        new Poll(Poll.UNTIL_INTERRUPTED).until(mirrors::isAttached);
        return context.call().resource();
    }
}
