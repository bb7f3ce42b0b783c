package io.aplomb.platform.apply;

import io.aplomb.api.platform.Action;
import io.aplomb.api.platform.PlatformSnapshot;
import io.aplomb.databases.admin.DatabaseAdmin;
import io.aplomb.platform.compile.Artifact;
import io.aplomb.platform.node.MachineClient;
import io.aplomb.platform.plan.ClusterChange;
import io.aplomb.platform.release.Archive;
import io.aplomb.sites.node.SiteAdmin;
import io.aplomb.storage.backup.node.BackupAdmin;
import io.aplomb.storage.backup.node.RestoreAdmin;
import io.aplomb.storage.volume.node.VolumeAdmin;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The services of a cluster, as one of its machines offers them. Each method blocks, and throws an
 * {@link IOException} with a message for the administrator.
 */
public interface Cluster extends CommandSession {
    /**
     * Takes the site's lock for a command, such as {@code app restart}. Until it is closed, this
     * object changes nothing once another command has taken the lock over.
     */
    default RunLock lock(String command) throws IOException, InterruptedException {
        RunLock lock = new RunLock(this, command);
        lock.take(List.of(local()));
        heldLock().set(lock);
        return lock;
    }

    /** Returns the place of the last result of {@link #lock}, which may have been closed. */
    AtomicReference<@Nullable RunLock> heldLock();

    /** Returns the {@link MachineClient#holder} for this object's clients. */
    default String holder() {
        RunLock lock = heldLock().get();
        return lock == null ? "" : lock.holder();
    }

    /** Calls {@link RunLock#confirm} if this object holds the lock. */
    default void confirmLock() throws IOException {
        RunLock lock = heldLock().get();
        if (lock != null) {
            lock.confirm();
        }
    }

    /** Returns the status of the machines, which can be a second old. */
    PlatformSnapshot snapshot() throws IOException;

    /** Returns the client of a machine's service. */
    MachineClient machine(String name);

    /** Copies a file or directory to a machine, where it appears completely or not at all. */
    void upload(String machine, Archive archive, Artifact artifact, Consumer<String> progress)
            throws IOException, InterruptedException;

    /** Returns the client of the local machine's service. */
    MachineClient local();

    /**
     * Returns the configuration files of the machines that answer: by machine, and then by name.
     */
    Map<String, Map<String, String>> files() throws IOException;

    /**
     * Changes the cluster itself. Unless the change is quiet, it may ask at the terminal, and its
     * progress is shown.
     */
    void change(ClusterChange change) throws IOException;

    /** Returns the administration of the replica sets. */
    DatabaseAdmin databases();

    /** Returns the administration of the volumes. */
    VolumeAdmin volumes();

    /** Returns the administration of the backups. */
    BackupAdmin backups();

    /** Returns the steps of a restore. */
    RestoreAdmin restores();

    /** Returns the administration of this site. */
    SiteAdmin sites();

    /** Rolls a configuration file out, and watches each machine for some seconds. */
    void configure(String file, String text, List<String> machines, int watchS) throws IOException;

    /** Changes the state of a load balancer's server. */
    void act(Action action) throws IOException;

    /** Returns the number of steps of a plan that may use this object at the same time. */
    default int concurrentSteps() {
        return 1;
    }
}
