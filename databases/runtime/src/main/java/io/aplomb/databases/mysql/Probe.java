package io.aplomb.databases.mysql;

import io.aplomb.databases.model.Option;
import io.aplomb.databases.model.ReplicaSet;
import io.aplomb.databases.server.DatabaseServer;
import io.aplomb.databases.server.DiskSpace;
import io.aplomb.databases.server.Health;
import io.aplomb.databases.server.RetainedLog;
import io.aplomb.host.time.Poll;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The periodic check of the server, which also removes old binary logs. For one thread. */
final class Probe implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Probe.class);
    private static final Duration STEP = Duration.ofMillis(200);
    static final int PROBES_PER_PURGE = 10;
    private static final long MIB = 1 << 20;

    private final Instance instance;
    private final SemiSync semiSync;
    private final Heartbeat heartbeat;
    private long count;
    private volatile Admission admission = new Admission.Open();

    Probe(Instance instance) {
        this.instance = instance;
        this.semiSync = new SemiSync(instance);
        this.heartbeat = new Heartbeat(instance, Heartbeat.PROBE_ROW);
    }

    /** See {@link DatabaseServer#probe}. */
    Health run(Duration hangLimit, Duration replicaLimit) throws InterruptedException {
        try (Session session = instance.connect(hangLimit)) {
            admission = admission.afterLogin(session);
            Health health =
                    session.holds("@@global.read_only")
                            ? Health.ALIVE
                            : commit(session, hangLimit, replicaLimit);
            if (health != Health.UNRESPONSIVE && ++count % PROBES_PER_PURGE == 0) {
                purge(instance);
            }
            return health;
        } catch (IOException failed) {
            admission = admission.afterFailure(failed);
            if (!(admission instanceof Admission.Open) && !heartbeat.isPending()) {
                // The heartbeat goes on through its open connection, or replicas would seem to lag.
                heartbeat.begin();
            }
            return Session.isTimeout(failed) && hasStarted(instance)
                    ? Health.UNRESPONSIVE
                    : Health.ALIVE;
        }
    }

    /** Returns whether the server accepts new connections. Any thread may call it. */
    Admission admission() {
        return admission;
    }

    /**
     * Returns whether the server has finished starting. A server opens its socket before it has
     * recovered, and writes the file of its ID afterwards.
     */
    static boolean hasStarted(Instance instance) {
        try {
            OptionalInt pid = instance.environment().processes().pid();
            return pid.isPresent()
                    && instance.installation()
                            .account()
                            .read(instance.installation().pidFile())
                            .strip()
                            .equals(Integer.toString(pid.getAsInt()));
        } catch (IOException _) {
            return true;
        }
    }

    private Health commit(Session session, Duration hangLimit, Duration replicaLimit)
            throws IOException, InterruptedException {
        if (!heartbeat.isPending()) {
            heartbeat.begin();
        }
        Poll poll = new Poll(hangLimit);
        while (!heartbeat.await(STEP) && heartbeat.isPending()) {
            boolean expired = poll.elapsed().compareTo(hangLimit) >= 0;
            if ((expired || poll.elapsed().compareTo(replicaLimit) >= 0)
                    && semiSync.hasWaitingCommit(session)) {
                return Health.UNACKNOWLEDGED;
            }
            if (expired && heartbeat.isPending()) {
                return Health.UNRESPONSIVE;
            }
        }
        return DiskSpace.of(instance.data().path()) == DiskSpace.EXHAUSTED
                ? Health.DISK_FULL
                : Health.ALIVE;
    }

    /**
     * Removes old binary logs. It has its own connection, because a waiting commit can delay it,
     * which is not a hang.
     */
    static void purge(Instance instance) {
        try (Session session = instance.connect(Duration.ofSeconds(1))) {
            List<Session.Row> logs = session.rows("SHOW BINARY LOGS");
            long allowedBytes = allowedMib(instance, session, logs) * MIB;
            long bytes = 0;
            for (int i = logs.size() - 1; i > 0; i--) {
                bytes += logs.get(i).number("File_size");
                if (bytes >= allowedBytes) {
                    session.execute(
                            "PURGE BINARY LOGS TO " + Session.literal(logs.get(i).get("Log_name")));
                    return;
                }
            }
        } catch (IOException failed) {
            LOG.debug("cannot remove old binary logs: {}", failed.getMessage());
        }
    }

    private static long allowedMib(Instance instance, Session session, List<Session.Row> logs)
            throws IOException {
        ReplicaSet set = instance.environment().set();
        long usualMib = set.settings().number(Option.MAX_RETAINED_LOG);
        if (set.isGalera()
                || !set.primary().equals(instance.environment().node())
                || RetainedLog.catchingUp(set).isEmpty()) {
            return usualMib;
        }
        long retainedBytes = 0;
        for (Session.Row log : logs) {
            retainedBytes += log.number("File_size");
        }
        Path directory = Path.of(session.text("@@log_bin_basename")).resolveSibling(".");
        return RetainedLog.duringCopyMib(
                usualMib, retainedBytes / MIB, directory.toFile().getUsableSpace() / MIB);
    }

    @Override
    public void close() {
        heartbeat.close();
    }
}
