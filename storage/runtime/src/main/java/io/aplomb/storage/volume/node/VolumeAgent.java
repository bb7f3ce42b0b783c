package io.aplomb.storage.volume.node;

import io.aplomb.cluster.agent.ActionResult;
import io.aplomb.cluster.agent.AgentCall;
import io.aplomb.cluster.agent.AgentContext;
import io.aplomb.cluster.agent.AgentPaths;
import io.aplomb.cluster.agent.EmergencyStopPlan;
import io.aplomb.cluster.agent.Failure;
import io.aplomb.cluster.agent.MonitorResult;
import io.aplomb.cluster.agent.ResourceAgent;
import io.aplomb.storage.gluster.MountPoint;
import io.aplomb.storage.program.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/**
 * The resource agent {@code aplomb:Volume}, which mounts the volume that has the resource's name.
 * The servers come from the committed state, so that growth changes no parameter and causes no
 * restart.
 */
public final class VolumeAgent implements ResourceAgent {
    private final Volumes volumes;

    /** Creates an agent that only supplies metadata. The daemon uses {@link Volumes#agents}. */
    public VolumeAgent() {
        this(new Volumes(AgentPaths.DEFAULT_STATE));
    }

    VolumeAgent(Volumes volumes) {
        this.volumes = volumes;
    }

    @Override
    public String type() {
        return VolumeResources.MOUNT_AGENT;
    }

    private static Optional<MountPoint> mountPoint(AgentCall call) {
        return call.parameter("directory")
                .map(Path::of)
                .filter(Path::isAbsolute)
                .map(Path::normalize)
                .map(MountPoint::new);
    }

    @Override
    public ActionResult validate(AgentContext context) {
        return mountPoint(context.call()).isPresent()
                ? ActionResult.DONE
                : Failure.of(
                        Failure.Kind.NOT_CONFIGURED,
                        "the parameter directory must be an absolute path");
    }

    /**
     * Makes one attempt, which delays no other recovery. The resource's failure-timeout repeats it.
     */
    @Override
    public ActionResult start(AgentContext context) throws IOException, InterruptedException {
        if (validate(context) instanceof Failure invalid) {
            return invalid;
        }
        Optional<String> absence = Program.GLUSTERFS.absence();
        if (absence.isPresent()) {
            return Failure.of(Failure.Kind.NOT_INSTALLED, absence.get());
        }
        String name = context.call().resource();
        MountPoint point = mountPoint(context.call()).orElseThrow();
        if (point.isMounted(name)) {
            if (point.client().isPresent()) {
                return ActionResult.DONE;
            }
            volumes.unmount(point);
        }
        Optional<String> obstacle = point.obstacle(name);
        if (obstacle.isPresent()) {
            return Failure.error(obstacle.get());
        }
        volumes.mount(name, point);
        return ActionResult.DONE;
    }

    @Override
    public ActionResult stop(AgentContext context) throws IOException, InterruptedException {
        Optional<MountPoint> point = mountPoint(context.call());
        if (point.isPresent() && point.get().isMounted(context.call().resource())) {
            volumes.unmount(point.get());
        }
        return ActionResult.DONE;
    }

    /**
     * Reports whether the volume is mounted. A volume without quorum is no failure of the mount,
     * which recovers with the bricks.
     */
    @Override
    public MonitorResult monitor(AgentContext context) throws IOException {
        Optional<MountPoint> point = mountPoint(context.call());
        if (point.isEmpty() || !point.get().isMounted(context.call().resource())) {
            return new MonitorResult.Stopped("");
        }
        return point.get().client().isPresent()
                ? MonitorResult.RUNNING
                : Failure.error(
                        "the Gluster client has exited, or was killed because it did not respond");
    }

    @Override
    public Set<Integer> mainProcesses(AgentCall call) {
        Optional<MountPoint> point = mountPoint(call);
        try {
            return point.isEmpty()
                    ? Set.of()
                    : point.get().client().map(each -> Set.of(each.pid())).orElse(Set.of());
        } catch (IOException _) {
            return Set.of();
        }
    }

    /** Returns no plan. Any number of nodes may mount a volume. */
    @Override
    public Optional<EmergencyStopPlan> emergencyStopPlan(AgentCall call) {
        return Optional.empty();
    }
}
