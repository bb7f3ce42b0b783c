package io.aplomb.storage.backup.node;

import io.aplomb.host.control.PlatformJson;
import io.aplomb.storage.backup.Destination;
import io.aplomb.storage.backup.RepositoryLock;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** A client of the {@link Backups} of any machine. Thread-safe; its calls block. */
public record BackupClient(Transport transport) {
    static final String START = "start";
    static final String TASK = "task";
    static final String TASKS = "tasks";
    static final String CANCEL = "cancel";
    static final String PROBE = "probe";
    static final String LOCK_OWNER = "lock-owner";
    static final String INSTALL_FILE = "install-file";
    static final String STOP_DATABASE = "stop-database";
    static final String REPLACE_DATA = "replace-data";

    /** The daemon's authenticated channel to the machines of the cluster, including itself. */
    public interface Transport {
        /** Sends a request whose first element names a service, and returns the response. */
        String call(String machine, List<String> request) throws IOException;
    }

    /** Starts a task, and returns its identifier. */
    public String start(String node, Request request) throws IOException {
        return call(node, START, PlatformJson.write(request));
    }

    /** Returns the state of a task, after waiting a few seconds for its end. */
    public TaskStatus await(String node, String task) throws IOException {
        return PlatformJson.read(call(node, TASK, task), TaskStatus.class);
    }

    /** Returns the tasks that are running on a node. */
    public List<TaskStatus> tasks(String node) throws IOException {
        return List.of(PlatformJson.read(call(node, TASKS), TaskStatus[].class));
    }

    /** Ends a task. */
    public void cancel(String node, String task) throws IOException {
        String _ = call(node, CANCEL, task);
    }

    /** Starts a task that opens a destination, and returns its identifier. */
    public String probe(String node, Destination destination) throws IOException {
        return call(node, PROBE, PlatformJson.write(destination));
    }

    RepositoryLock.Owner owner(String node, RepositoryLock lock) throws IOException {
        return RepositoryLock.Owner.valueOf(call(node, LOCK_OWNER, PlatformJson.write(lock)));
    }

    /** Writes a configuration file, and returns its path, or an empty text if it is unchanged. */
    String installFile(String node, String name, String text) throws IOException {
        return call(node, INSTALL_FILE, name, text);
    }

    /** Requires a job's set to be stopped, and stops a server that the cluster has not started. */
    public void stopDatabase(String node, String job) throws IOException {
        String _ = call(node, STOP_DATABASE, job);
    }

    /**
     * Starts a task that sets the data directory of a job's set aside, and returns its identifier.
     *
     * @param restored whether the restored data is beside it, and takes its place
     */
    public String replaceData(String node, String job, boolean restored) throws IOException {
        return call(node, REPLACE_DATA, job, Boolean.toString(restored));
    }

    private String call(String node, String... request) throws IOException {
        return transport.call(
                node, Stream.concat(Stream.of(Backups.SERVICE), Stream.of(request)).toList());
    }
}
