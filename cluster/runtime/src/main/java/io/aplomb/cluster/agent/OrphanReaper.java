package io.aplomb.cluster.agent;

import io.aplomb.linux.Children;
import io.aplomb.linux.ProcessStatus;
import io.aplomb.linux.ProcessTable;
import io.aplomb.linux.Processes;
import io.aplomb.linux.SystemCallException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ensures that the background processes of agents are reaped promptly. An agent that kills its
 * daemon and waits for {@code kill -0} to fail is blocked as long as the zombie exists.
 *
 * <p>PID 1 normally reaps them. This process adopts them only in containers whose PID 1 does not
 * reap. It avoids doing so elsewhere: while suspended (SIGSTOP) it cannot reap, and the zombies
 * would block the watchdog, which stops the resources in that situation.
 *
 * <p>A dead child that this program did not start and that belongs to another session is certainly
 * an orphan. One in this session may be a Java {@link Process}, which the JVM reaps quickly, so it
 * counts as an orphan only after it has been dead for a long time.
 *
 * <p>There is one instance per process, and it runs until the process exits.
 */
final class OrphanReaper {
    private static final Logger LOG = LoggerFactory.getLogger(OrphanReaper.class);

    private static final long ZOMBIE_AGE_NS = TimeUnit.SECONDS.toNanos(10);

    /** Shell command that creates a short-lived orphan and prints its PID. */
    private static final String TEST_ORPHAN_COMMAND = "sleep 0.01 >/dev/null 2>&1 & echo $!";

    private static final int MAX_POLLS = 100;
    private static final long POLL_MS = 5;
    private static final long NO_CHILD_MS = 200;
    private static final long MIN_PAUSE_MS = 2;
    private static final long MAX_PAUSE_MS = 100;

    private static boolean initialized; // guarded by the class

    private final int self;
    private final int session;

    /** Zombies in this process's own session, with the time at which each was first seen. */
    private Map<ProcessStatus, Long> suspects = new HashMap<>();

    private OrphanReaper(ProcessStatus self) {
        this.self = self.pid();
        this.session = self.session();
    }

    /**
     * Makes this process reap orphans if no other process does. Only the first call has an effect;
     * it takes about 15 ms.
     */
    static synchronized void ensureReaping() throws SystemCallException {
        if (initialized) {
            return;
        }
        initialized = true;
        if (!initReapsOrphans()) {
            LOG.info("PID 1 does not reap orphaned processes: this process adopts them");
            adopt();
        }
    }

    /** Makes this process the subreaper of its descendants and starts the reaper thread. */
    static void adopt() throws SystemCallException {
        int self = Math.toIntExact(ProcessHandle.current().pid());
        OrphanReaper orphans = new OrphanReaper(ProcessTable.status(self).orElseThrow());
        Processes.adoptOrphans();
        Thread.ofPlatform().name("agent-orphans").daemon().start(orphans::run);
    }

    /** Returns whether a test orphan is reaped within half a second. */
    private static boolean initReapsOrphans() {
        try {
            Process parent = new ProcessBuilder("/bin/sh", "-c", TEST_ORPHAN_COMMAND).start();
            String output =
                    new String(parent.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
            parent.waitFor();
            int orphan = Integer.parseInt(output.strip());
            for (int poll = 0; poll < MAX_POLLS; poll++) {
                if (ProcessTable.status(orphan).isEmpty()) {
                    return true;
                }
                Thread.sleep(POLL_MS);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } catch (IOException | NumberFormatException failure) {
            LOG.debug(
                    "cannot determine whether orphaned processes are reaped: {}",
                    failure.getMessage());
        }
        return false;
    }

    /** Reaps a dead process if it is an orphan that this process adopted. */
    static void reapIfAdopted(int pid) throws SystemCallException {
        if (!Children.ownedPids().contains(pid)) {
            Processes.reap(pid);
        }
    }

    private void run() {
        long pauseMs = MIN_PAUSE_MS;
        try {
            while (true) {
                OptionalInt dead = Children.awaitAnyExit();
                if (dead.isEmpty()) {
                    Thread.sleep(NO_CHILD_MS);
                } else if (reapIfOrphan(dead.getAsInt())) {
                    pauseMs = MIN_PAUSE_MS;
                } else {
                    // Its owner will reap it soon. Until then it hides all other dead children
                    // from the wait call.
                    Thread.sleep(pauseMs);
                    pauseMs = reapAll() ? MIN_PAUSE_MS : Math.min(MAX_PAUSE_MS, 2 * pauseMs);
                }
            }
        } catch (SystemCallException refused) {
            LOG.error("orphaned processes are no longer reaped: {}", refused.getMessage());
        } catch (InterruptedException interrupted) {
            LOG.debug("orphaned processes are no longer reaped");
        }
    }

    /** Reaps a process if it is certainly an orphan, and returns whether it did. */
    private boolean reapIfOrphan(int pid) throws SystemCallException {
        boolean foreign =
                ProcessTable.status(pid)
                        .filter(one -> one.parent() == self && one.session() != session)
                        .isPresent();
        if (!foreign || Children.ownedPids().contains(pid)) {
            return false;
        }
        return Processes.reap(pid);
    }

    /** Scans for dead children, reaps the orphans among them and returns whether any was reaped. */
    private boolean reapAll() throws SystemCallException {
        Set<ProcessStatus> dead = new HashSet<>();
        try {
            for (int pid : ProcessTable.pids()) {
                ProcessTable.status(pid)
                        .filter(one -> one.parent() == self && !one.isRunning())
                        .ifPresent(dead::add);
            }
        } catch (IOException unreadable) {
            LOG.debug("cannot list processes: {}", unreadable.getMessage());
        }
        boolean any = false;
        long nowNs = System.nanoTime();
        Map<ProcessStatus, Long> remaining = new HashMap<>();
        for (ProcessStatus one : dead) {
            if (reapIfOrphan(one.pid())) {
                any = true;
            } else if (one.session() == session) {
                long sinceNs = suspects.getOrDefault(one, nowNs);
                remaining.put(one, sinceNs);
                if (nowNs - sinceNs > ZOMBIE_AGE_NS) {
                    reapIfAdopted(one.pid());
                }
            }
        }
        suspects = remaining;
        return any;
    }
}
