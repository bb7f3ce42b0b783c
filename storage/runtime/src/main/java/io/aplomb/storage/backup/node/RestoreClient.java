package io.aplomb.storage.backup.node;

import io.aplomb.api.admin.Counters;
import io.aplomb.host.rpc.Operation;
import io.aplomb.host.rpc.Operation.Empty;
import io.aplomb.host.rpc.Transport;
import io.aplomb.storage.backup.Moment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * A client of the {@link RestoreTasks} of any machine. Each method but {@link #close} starts a
 * task, and returns its identifier. A task with a value has that as its result, in JSON.
 * Thread-safe.
 */
public record RestoreClient(Transport transport) {
    static final Operation<Moment, String> FIND = task("find", Moment.class);
    static final Operation<Opening, String> OPEN = task("open-copy", Opening.class);
    static final Operation<Integer, Empty> CLOSE =
            Operation.of("backups.close-copy", Integer.class);
    static final Operation<Databases, String> COUNTERS = task("counters", Databases.class);
    static final Operation<Databases, String> COUNTERS_AT = task("counters-at", Databases.class);
    static final Operation<Advance, String> ADVANCE = task("advance", Advance.class);
    static final Operation<Directory, String> REPLACE_FILES =
            task("replace-files", Directory.class);
    static final Operation<String, String> CLEAR_KEYS = task("clear-keys", String.class);
    static final Operation<Moment, String> REPLACE_KEYS = task("replace-keys", Moment.class);

    record Opening(Moment moment, Map<String, String> passwords, long pid) {}

    record Databases(Moment moment, List<String> names) {}

    record Advance(String job, Counters issued) {}

    record Directory(Moment moment, Path path) {}

    private static <T> Operation<T, String> task(String name, Class<T> request) {
        return new Operation<>("backups." + name, request, String.class);
    }

    /** Sends {@link RestoreAdmin#find}. */
    public String find(String node, Moment wanted) throws IOException {
        return transport.call(node, FIND, wanted);
    }

    /** Sends {@link RestoreAdmin#open}. */
    public String open(String node, Moment moment, Map<String, String> passwords, long pid)
            throws IOException {
        return transport.call(node, OPEN, new Opening(moment, passwords, pid));
    }

    /** Sends {@link RestoreAdmin#close}. */
    public void close(String node, int copy) throws IOException {
        transport.run(node, CLOSE, copy);
    }

    /** Sends {@link RestoreAdmin#counters}. */
    public String counters(String node, String job, List<String> databases) throws IOException {
        return transport.call(node, COUNTERS, new Databases(Moment.at(job, 0), databases));
    }

    /** Sends {@link RestoreAdmin#countersAt}. */
    public String countersAt(String node, Moment moment, List<String> databases)
            throws IOException {
        return transport.call(node, COUNTERS_AT, new Databases(moment, databases));
    }

    /** Sends {@link RestoreAdmin#advance}. */
    public String advance(String node, String job, Counters issued) throws IOException {
        return transport.call(node, ADVANCE, new Advance(job, issued));
    }

    /** Sends {@link RestoreAdmin#replaceFiles}. */
    public String replaceFiles(String node, Moment moment, Path directory) throws IOException {
        return transport.call(node, REPLACE_FILES, new Directory(moment, directory));
    }

    /** Sends {@link RestoreAdmin#clearKeys}. */
    public String clearKeys(String node, String job) throws IOException {
        return transport.call(node, CLEAR_KEYS, job);
    }

    /** Sends {@link RestoreAdmin#replaceKeys}. */
    public String replaceKeys(String node, Moment moment) throws IOException {
        return transport.call(node, REPLACE_KEYS, moment);
    }
}
