package io.aplomb.platform.apply;

import io.aplomb.api.platform.Action;
import io.aplomb.api.platform.PlatformSnapshot;
import io.aplomb.databases.admin.DatabaseAdmin;
import io.aplomb.platform.node.MachineClient;
import io.aplomb.platform.plan.ClusterChange;
import io.aplomb.sites.node.SiteAdmin;
import io.aplomb.storage.backup.node.BackupAdmin;
import io.aplomb.storage.volume.node.VolumeAdmin;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * The services of a cluster, as one of its machines offers them. Each method blocks, and throws an
 * {@link IOException} with a message for the administrator.
 */
public interface Cluster {
    /** The time after which a wait is reported. */
    Duration SILENT_WAIT = Duration.ofSeconds(10);

    /** Returns who runs the command, as {@code USER@COMPUTER}, perhaps with {@code :FILE}. */
    String author();

    /** Shows a line to the administrator. */
    void report(String line);

    /** Takes the site's lock for a command, such as {@code app restart}. */
    default RunLock lock(String command) throws IOException, InterruptedException {
        RunLock lock = new RunLock(this, command);
        lock.take(List.of(local()));
        return lock;
    }

    /** Returns the status of the machines, which can be a second old. */
    PlatformSnapshot snapshot() throws IOException;

    /** Returns the client of a machine's service. */
    MachineClient machine(String name);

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

    /** Returns the administration of this site. */
    SiteAdmin sites();

    /** Rolls a configuration file out, and watches each machine for some seconds. */
    void configure(String file, String text, List<String> machines, int watchS) throws IOException;

    /** Changes the state of a load balancer's server. */
    void act(Action.OfServer action) throws IOException;

    /** Returns the number of steps of a plan that may use this object at the same time. */
    default int concurrentSteps() {
        return 1;
    }

    /** Returns the milliseconds since an arbitrary moment. */
    long nowMs();

    /** Waits for a short time, between two polls. */
    void pause() throws InterruptedException;

    /** A condition that is polled. */
    interface Condition {
        /** Returns why it does not hold, or empty if it does. */
        Optional<String> problem() throws IOException;
    }

    /**
     * Waits for a condition, and returns its last problem if the time runs out. A long wait is
     * reported, at growing intervals.
     */
    default Optional<String> poll(Duration limit, Condition condition)
            throws IOException, InterruptedException {
        return poll(limit, () -> 0, condition);
    }

    /**
     * Like {@link #poll(Duration, Condition)}. The limit counts anew whenever the progress changes.
     */
    default Optional<String> poll(Duration limit, LongSupplier progress, Condition condition)
            throws IOException, InterruptedException {
        long known = progress.getAsLong();
        long endMs = nowMs() + limit.toMillis();
        long startMs = nowMs();
        long reportAfterMs = SILENT_WAIT.toMillis();
        Optional<String> problem = condition.problem();
        while (problem.isPresent() && nowMs() < endMs) {
            if (nowMs() - startMs >= reportAfterMs) {
                report("waiting, because " + problem.get().lines().findFirst().orElse(""));
                reportAfterMs *= 3;
            }
            pause();
            problem = condition.problem();
            if (progress.getAsLong() != known) {
                known = progress.getAsLong();
                endMs = nowMs() + limit.toMillis();
            }
        }
        return problem;
    }

    /** Waits for a condition, and fails if the time runs out. */
    default void await(Duration limit, Condition condition)
            throws IOException, InterruptedException {
        Optional<String> problem = poll(limit, condition);
        if (problem.isPresent()) {
            throw new IOException("after %d s, %s".formatted(limit.toSeconds(), problem.get()));
        }
    }
}
