package io.aplomb.daemon.capability;

import io.aplomb.api.platform.ClusterOverview;
import io.aplomb.api.platform.WritePermission;
import io.aplomb.cluster.cli.command.ClusterPrograms;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.databases.node.Databases;
import io.aplomb.host.command.AdminHandlers;
import io.aplomb.host.rpc.Operations;
import io.aplomb.sites.node.SiteGate;
import io.aplomb.storage.backup.Destination;
import io.aplomb.storage.backup.cli.BackupTool;
import io.aplomb.storage.backup.node.BackupAdminClient;
import io.aplomb.storage.backup.node.BackupClient;
import io.aplomb.storage.backup.node.Backups;
import io.aplomb.storage.backup.node.CatalogStore;
import io.aplomb.storage.backup.node.NodeContext;
import io.aplomb.storage.backup.node.RestoreAdminClient;
import io.aplomb.storage.volume.node.ServerClient;
import io.aplomb.storage.volume.node.Volumes;
import java.nio.file.Path;
import java.util.List;

/** The backups, and {@code aplomb backup}. */
record BackupService(Backups backups, Databases databases, Volumes volumes, Path configuration)
        implements DaemonService {
    @Override
    public void addHandlers(Operations operations, DaemonContext daemon) {
        backups.addHandlers(operations);
    }

    @Override
    public void addAdminHandlers(Operations admin, ClusterPrograms programs, DaemonContext daemon) {
        BackupTool tool = new DataTools(backups, programs, daemon).backupTool();
        BackupAdminClient.addHandlers(
                new AdminHandlers<>(admin, caller -> tool.admin(daemon.calls().apply(caller))));
        RestoreAdminClient.addHandlers(
                new AdminHandlers<>(admin, caller -> tool.restores(daemon.calls().apply(caller))));
    }

    @Override
    public ClusterPrograms addCommands(ClusterPrograms programs, DaemonContext daemon) {
        return programs.with("backup", new DataTools(backups, programs, daemon).backupTool());
    }

    @Override
    public ClusterOverview addClusterStatus(ClusterOverview overview, ClusterNode node) {
        return overview.withBackups(new CatalogStore(node).statuses());
    }

    @Override
    public List<String> problems() {
        return backups.unfinishedRestores();
    }

    @Override
    public void nodeStarted(ClusterNode node, DaemonContext daemon) {
        backups.attach(
                new NodeContext(
                        node,
                        daemon.state(),
                        configuration,
                        databases.catalog(node),
                        new BackupClient(daemon.transport()),
                        volumes.seedings(
                                node, new ServerClient(daemon.transport()), daemon.streams())),
                // Two sites that share the key share the repository, and only the active one writes
                // to it.
                destination ->
                        new SiteGate(node, daemon.state())
                                        .secret(Destination.keySecret(destination))
                                == WritePermission.GRANTED);
    }

    @Override
    public void caughtUp(ClusterNode node) {
        backups.startSchedule();
    }

    @Override
    public void stopping() {
        backups.close();
    }

    @Override
    public void close() {
        backups.close();
    }
}
