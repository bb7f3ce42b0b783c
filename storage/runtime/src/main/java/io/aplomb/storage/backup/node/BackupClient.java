package io.aplomb.storage.backup.node;

import io.aplomb.host.rpc.Operation;
import io.aplomb.host.rpc.Operation.Empty;
import io.aplomb.host.rpc.Transport;
import io.aplomb.storage.backup.Destination;
import io.aplomb.storage.backup.RepositoryLock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** A client of the {@link Backups} of any machine. Thread-safe; its calls block. */
public record BackupClient(Transport transport) {
    static final Operation<Request, String> START =
            new Operation<>("backups.start", Request.class, String.class);
    static final Operation<RestorePath, String> RESTORE_PATH =
            new Operation<>("backups.restore-path", RestorePath.class, String.class);
    static final Operation<RestoreTable, String> RESTORE_TABLE =
            new Operation<>("backups.restore-table", RestoreTable.class, String.class);
    static final Operation<String, TaskStatus> TASK =
            new Operation<>("backups.task", String.class, TaskStatus.class);
    static final Operation<Empty, TaskStatus[]> TASKS =
            new Operation<>("backups.tasks", Empty.class, TaskStatus[].class);
    static final Operation<String, Empty> CANCEL = Operation.of("backups.cancel", String.class);
    static final Operation<Destination, String> PROBE =
            new Operation<>("backups.probe", Destination.class, String.class);
    static final Operation<RepositoryLock, RepositoryLock.Owner> LOCK_OWNER =
            new Operation<>("backups.lock-owner", RepositoryLock.class, RepositoryLock.Owner.class);
    static final Operation<InstallFile, String> INSTALL_FILE =
            new Operation<>("backups.install-file", InstallFile.class, String.class);
    static final Operation<String, String> INCLUDED_FILE =
            new Operation<>("backups.included-file", String.class, String.class);
    static final Operation<String, Empty> STOP_DATABASE =
            Operation.of("backups.stop-database", String.class);
    static final Operation<ReplaceData, String> REPLACE_DATA =
            new Operation<>("backups.replace-data", ReplaceData.class, String.class);

    record RestorePath(Request request, Path path) {}

    record RestoreTable(Request request, String table) {}

    record InstallFile(String name, String text) {}

    record ReplaceData(String job, boolean restored) {}

    /** Starts a task, and returns its identifier. */
    public String start(String node, Request request) throws IOException {
        return transport.call(node, START, request);
    }

    /** Like {@link #start}, for the restore of one path. */
    public String restorePath(String node, Request request, Path path) throws IOException {
        return transport.call(node, RESTORE_PATH, new RestorePath(request, path));
    }

    /** Like {@link #restorePath}, for one table. The node must be the primary's. */
    public String restoreTable(String node, Request request, String table) throws IOException {
        return transport.call(node, RESTORE_TABLE, new RestoreTable(request, table));
    }

    /** Returns the state of a task, after waiting a few seconds for its end. */
    public TaskStatus await(String node, String task) throws IOException {
        return transport.call(node, TASK, task);
    }

    /** Returns the tasks that are running on a node. */
    public List<TaskStatus> tasks(String node) throws IOException {
        return List.of(transport.call(node, TASKS, Operation.EMPTY));
    }

    /** Ends a task. */
    public void cancel(String node, String task) throws IOException {
        transport.run(node, CANCEL, task);
    }

    /** Starts a task that opens a destination, and returns its identifier. */
    public String probe(String node, Destination destination) throws IOException {
        return transport.call(node, PROBE, destination);
    }

    RepositoryLock.Owner owner(String node, RepositoryLock lock) throws IOException {
        return transport.call(node, LOCK_OWNER, lock);
    }

    /** Writes a configuration file, and returns its path, or an empty text if it is unchanged. */
    String installFile(String node, String name, String text) throws IOException {
        return transport.call(node, INSTALL_FILE, new InstallFile(name, text));
    }

    /** Returns a node's text of the file that a job includes; empty if it has none. */
    String includedFile(String node, String job) throws IOException {
        return transport.call(node, INCLUDED_FILE, job);
    }

    /** Requires a job's set to be stopped, and stops a server that the cluster has not started. */
    public void stopDatabase(String node, String job) throws IOException {
        transport.run(node, STOP_DATABASE, job);
    }

    /**
     * Starts a task that sets the data directory of a job's set aside, and returns its identifier.
     *
     * @param restored whether the restored data is beside it, and takes its place
     */
    public String replaceData(String node, String job, boolean restored) throws IOException {
        return transport.call(node, REPLACE_DATA, new ReplaceData(job, restored));
    }
}
