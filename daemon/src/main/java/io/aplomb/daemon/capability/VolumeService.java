package io.aplomb.daemon.capability;

import io.aplomb.api.platform.ClusterOverview;
import io.aplomb.cluster.agent.ResourceAgent;
import io.aplomb.cluster.cli.Tool;
import io.aplomb.cluster.cli.command.ClusterPrograms;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.databases.admin.SwitchoverCheck;
import io.aplomb.databases.node.MemberClient;
import io.aplomb.host.command.AdminHandlers;
import io.aplomb.host.control.MachineStreams;
import io.aplomb.host.rpc.Operations;
import io.aplomb.storage.drbd.node.DrbdStore;
import io.aplomb.storage.drbd.node.DrbdVolumes;
import io.aplomb.storage.volume.cli.StopGuard;
import io.aplomb.storage.volume.cli.VolumeTool;
import io.aplomb.storage.volume.node.ServerClient;
import io.aplomb.storage.volume.node.VolumeAdminClient;
import io.aplomb.storage.volume.node.VolumeStore;
import io.aplomb.storage.volume.node.Volumes;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The GlusterFS and DRBD volumes, and {@code aplomb volume}. */
record VolumeService(Volumes volumes, DrbdVolumes drbd) implements DaemonService {
    @Override
    public List<ResourceAgent> agents() {
        return Stream.concat(Stream.of(drbd.agent()), volumes.agents().stream()).toList();
    }

    @Override
    public void addHandlers(Operations operations, DaemonContext daemon) {
        volumes.addHandlers(operations);
        drbd.addHandlers(operations);
    }

    @Override
    public void addAdminHandlers(Operations admin, ClusterPrograms programs, DaemonContext daemon) {
        VolumeTool tool =
                new VolumeTool(new ServerClient(daemon.transport()), programs.find("pcs"));
        VolumeAdminClient.addHandlers(
                new AdminHandlers<>(admin, caller -> tool.admin(daemon.calls().apply(caller))));
    }

    @Override
    public ClusterPrograms addCommands(ClusterPrograms programs, DaemonContext daemon) {
        ServerClient servers = new ServerClient(daemon.transport());
        MemberClient members = new MemberClient(daemon.transport());
        Tool pcs = programs.find("pcs");
        return programs.with("volume", new VolumeTool(servers, pcs))
                .with(
                        "pcs",
                        new StopGuard(
                                servers,
                                (node, leaving) ->
                                        SwitchoverCheck.objectionsToStop(members, node, leaving),
                                pcs));
    }

    @Override
    public ClusterOverview addClusterStatus(ClusterOverview overview, ClusterNode node) {
        return overview.withVolumes(
                Stream.concat(
                                new VolumeStore(node).statuses().stream(),
                                new DrbdStore(node).statuses().stream())
                        .toList());
    }

    @Override
    public List<String> problems() {
        return volumes.problems();
    }

    @Override
    public void start(DaemonContext daemon) {
        volumes.start(daemon.node(), new ServerClient(daemon.transport()), daemon.streams());
    }

    @Override
    public Map<String, MachineStreams.Service> streams() {
        return volumes.streams();
    }

    @Override
    public void nodeStarted(ClusterNode node, DaemonContext daemon) {
        drbd.attach(node);
        volumes.attach(node);
    }

    @Override
    public void stopping() {
        volumes.awaitHeals();
        volumes.close();
    }

    @Override
    public void close() {
        volumes.close();
        drbd.close();
    }
}
