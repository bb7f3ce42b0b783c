package io.aplomb.daemon.capability;

import io.aplomb.cluster.cli.command.ClusterPrograms;
import io.aplomb.databases.cli.DatabaseTool;
import io.aplomb.databases.node.MemberClient;
import io.aplomb.storage.backup.cli.BackupTool;
import io.aplomb.storage.backup.node.Backups;

/** The commands {@code aplomb db} and {@code aplomb backup}, each of which calls the other. */
record DataTools(Backups backups, ClusterPrograms programs, DaemonContext daemon) {
    DatabaseTool databaseTool() {
        return new DatabaseTool(
                new MemberClient(daemon.transport(), daemon.pooled()),
                programs.find("pcs"),
                daemon.state(),
                (call, set) -> backupTool().renew(call, set));
    }

    BackupTool backupTool() {
        return new BackupTool(backups, programs.find("pcs"), databaseTool()::restore);
    }
}
