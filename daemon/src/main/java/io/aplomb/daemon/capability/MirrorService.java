package io.aplomb.daemon.capability;

import io.aplomb.cluster.agent.ResourceAgent;
import io.aplomb.cluster.cli.command.ClusterPrograms;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.host.control.MachineStreams;
import io.aplomb.host.rpc.Operations;
import io.aplomb.host.rpc.Transport;
import io.aplomb.sites.node.SiteGate;
import io.aplomb.sites.node.Sites;
import io.aplomb.storage.mirror.cli.MirrorTool;
import io.aplomb.storage.mirror.node.MirrorClient;
import io.aplomb.storage.mirror.node.MirrorStatuses;
import io.aplomb.storage.mirror.node.Mirrors;
import io.aplomb.storage.rsync.RsyncServer;
import java.util.List;
import java.util.Map;

/** The mirrored directories, and {@code aplomb mirror}. */
record MirrorService(Mirrors mirrors, Sites sites) implements DaemonService {
    @Override
    public List<ResourceAgent> agents() {
        return List.of(mirrors.agent());
    }

    @Override
    public void addHandlers(Operations operations, DaemonContext daemon) {
        mirrors.addHandlers(operations);
    }

    @Override
    public Map<String, MachineStreams.Service> streams() {
        return Map.of(RsyncServer.RUN.name(), mirrors::serve);
    }

    @Override
    public ClusterPrograms addCommands(ClusterPrograms programs, DaemonContext daemon) {
        return programs.with(
                "mirror",
                new MirrorTool(new MirrorClient(daemon.transport()), programs.find("pcs")));
    }

    @Override
    public LocalStatus addLocalStatus(LocalStatus status, ClusterNode node, Transport local) {
        return status.withMirrors(MirrorStatuses.ofNode(node, new MirrorClient(local)));
    }

    @Override
    public void start(DaemonContext daemon) {
        mirrors.protectSiteDirectories(() -> daemon.node().get().isPresent());
    }

    @Override
    public void nodeStarted(ClusterNode node, DaemonContext daemon) {
        mirrors.attach(
                node,
                sites.streams(daemon.streams()),
                new SiteGate(node, daemon.state())::directory);
    }

    @Override
    public void close() {
        mirrors.close();
    }
}
