package io.aplomb.storage.volume.node;

import io.aplomb.base.net.IpNetwork;
import io.aplomb.cluster.agent.ActionResult;
import io.aplomb.cluster.agent.AgentCall;
import io.aplomb.cluster.agent.AgentContext;
import io.aplomb.cluster.agent.AgentPaths;
import io.aplomb.cluster.agent.EmergencyStopPlan;
import io.aplomb.cluster.agent.Failure;
import io.aplomb.cluster.agent.MonitorResult;
import io.aplomb.cluster.agent.ResourceAgent;
import io.aplomb.storage.gluster.Ganesha;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The resource agent {@code aplomb:VolumeExport}, which serves a volume with NFS-Ganesha. */
public final class ExportAgent implements ResourceAgent {
    private static final Pattern VOLUME = Pattern.compile("[\\w-]+");

    private final Volumes volumes;

    /** Creates an agent that only supplies metadata. The daemon uses {@link Volumes#agents}. */
    public ExportAgent() {
        this(new Volumes(AgentPaths.DEFAULT_STATE));
    }

    ExportAgent(Volumes volumes) {
        this.volumes = volumes;
    }

    /** Returns whether a text is a list of addresses and networks, separated by commas. */
    public static boolean isClientList(String text) {
        return Stream.of(text.split(",", -1))
                .allMatch(
                        each -> each.matches("[\\p{XDigit}.:/]+") && IpNetwork.parse(each) != null);
    }

    @Override
    public String type() {
        return VolumeResources.EXPORT_AGENT;
    }

    private static Ganesha server(AgentContext context) {
        return new Ganesha(context.paths().run(), context.call().parameter("volume", ""));
    }

    @Override
    public ActionResult validate(AgentContext context) {
        AgentCall call = context.call();
        return VOLUME.matcher(call.parameter("volume", "")).matches()
                        && isClientList(call.parameter("clients", ""))
                ? ActionResult.DONE
                : Failure.of(
                        Failure.Kind.NOT_CONFIGURED,
                        "volume must be a name, and clients a list of networks");
    }

    @Override
    public ActionResult start(AgentContext context) throws IOException, InterruptedException {
        if (validate(context) instanceof Failure invalid) {
            return invalid;
        }
        Optional<String> absence = Ganesha.absence();
        if (absence.isPresent()) {
            return Failure.of(Failure.Kind.NOT_INSTALLED, absence.get());
        }
        Ganesha server = server(context);
        if (server.process().isEmpty()) {
            server.start(
                    volumes.prepareClient(server.volume()).getFirst(),
                    List.of(context.call().parameter("clients", "").split(",", -1)));
        }
        return ActionResult.DONE;
    }

    @Override
    public ActionResult stop(AgentContext context) throws IOException, InterruptedException {
        server(context).stop();
        return ActionResult.DONE;
    }

    @Override
    public MonitorResult monitor(AgentContext context) {
        return server(context).process().isPresent()
                ? MonitorResult.RUNNING
                : new MonitorResult.Stopped("");
    }

    /** Returns no plan. Any number of nodes may export a volume. */
    @Override
    public Optional<EmergencyStopPlan> emergencyStopPlan(AgentCall call) {
        return Optional.empty();
    }

    @Override
    public boolean leavesProcesses() {
        return false;
    }
}
