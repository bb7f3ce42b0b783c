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

/** Ensures that the background processes of agents are reaped promptly. An agent that kills its daemon and waits for {@code kill -0} to fail is blocked as long as the zombie exists. <p>PID 1 normally reaps them. This process adopts them only in containers whose PID 1 does not reap. It avoids doing so elsewhere: while suspended (SIGSTOP) it cannot reap, and the zombies would block the watchdog, which stops the resources in that situation. <p>A dead child that this program did not start and that belongs to another session is certainly an orphan. One in this session may be a Java {@link Process}, which the JVM reaps quickly, so it counts as an orphan only after it has been dead for a long time. <p>There is one instance per process, and it runs until the process exits. */
final class Orphans {
    private static final Logger LOG = LoggerFactory.getLogger(Orphans.class);

    private static final long LONG_NS = TimeUnit.SECONDS.toNanos(10);

    /** Shell command that creates a short-lived orphan and prints its PID. */
    private static final String ORPHAN = "sleep 0.01 >/dev/null 2>&1 & echo $!";

    private static final int LOOKS = 100;
    private static final long LOOK_MS = 5;
    private static final long NO_CHILD_MS = 200;
    private static final long SHORTEST_MS = 2;
    private static final long LONGEST_MS = 100;

    private static boolean seenTo; // guarded by the class

    private final int self;
    private final int session;

    /** Zombies in this process's own session, with the time at which each was first seen. */
    private Map<ProcessStatus, Long> doubtful = new HashMap<>();

    private Orphans(ProcessStatus self) {
        this.self = self.pid();
        this.session = self.session();
    }

    /** Makes this process reap orphans if no other process does. Only the first call has an effect; it takes about 15 ms. */
    static synchronized void seeTo() throws SystemCallException {
        if (seenTo) {
            return;
        }
        seenTo = true;
        if (!areBuried()) {
            LOG.info("PID 1 does not reap orphaned processes: this process adopts them");
            adopt();
        }
    }

    /** Makes this process the subreaper of its descendants and starts the reaper thread. */
    static void adopt() throws SystemCallException {
        int self = Math.toIntExact(ProcessHandle.current().pid());
        Orphans orphans = new Orphans(ProcessTable.status(self).orElseThrow());
        Processes.adoptOrphans();
        Thread _ = Thread.ofPlatform().name("agent-orphans").daemon().start(orphans::run);
    }

    /** Returns whether a test orphan is reaped within half a second. */
    private static boolean areBuried() {
        try {
            Process mother = new ProcessBuilder("/bin/sh", "-c", ORPHAN).start();
            String said =
                    new String(mother.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
            int _ = mother.waitFor();
            int orphan = Integer.parseInt(said.strip());
            for (int look = 0; look < LOOKS; look++) {
                if (ProcessTable.status(orphan).isEmpty()) {
                    return true;
                }
                Thread.sleep(LOOK_MS);
            }
        } catch (InterruptedException asked) {
            Thread.currentThread().interrupt();
        } catch (IOException | NumberFormatException untried) {
            LOG.debug("cannot determine whether orphaned processes are reaped: {}", untried.getMessage());
        }
        return false;
    }

    /** Reaps a dead process if it is an orphan that this process adopted. */
    static void forget(int pid) throws SystemCallException {
        if (!Children.own().contains(pid)) {
            boolean _ = Processes.forget(pid);
        }
    }

    private void run() {
        long pauseMs = SHORTEST_MS;
        try {
            while (true) {
                OptionalInt dead = Children.awaitEndOfAny();
                if (dead.isEmpty()) {
                    Thread.sleep(NO_CHILD_MS);
                } else if (bury(dead.getAsInt())) {
                    pauseMs = SHORTEST_MS;
                } else {
                    // Its owner will reap it soon. Until then it hides all other dead children
                    // from the wait call.
                    Thread.sleep(pauseMs);
                    pauseMs = buryAll() ? SHORTEST_MS : Math.min(LONGEST_MS, 2 * pauseMs);
                }
            }
        } catch (SystemCallException refused) {
            LOG.error("orphaned processes are no longer reaped: {}", refused.getMessage());
        } catch (InterruptedException asked) {
            LOG.debug("orphaned processes are no longer reaped");
        }
    }

    /** Reaps a process if it is certainly an orphan, and returns whether it did. */
    private boolean bury(int pid) throws SystemCallException {
        boolean foreign =
                ProcessTable.status(pid)
                        .filter(one -> one.parent() == self && one.session() != session)
                        .isPresent();
        if (!foreign || Children.own().contains(pid)) {
            return false;
        }
        return Processes.forget(pid);
    }

    /** Scans for dead children, reaps the orphans among them and returns whether any was reaped. */
    private boolean buryAll() throws SystemCallException {
        Set<ProcessStatus> dead = new HashSet<>();
        try {
            for (int pid : ProcessTable.pids()) {
                ProcessTable.status(pid)
                        .filter(one -> one.parent() == self && !one.runs())
                        .ifPresent(dead::add);
            }
        } catch (IOException unreadable) {
            LOG.debug("cannot list processes: {}", unreadable.getMessage());
        }
        boolean any = false;
        long nowNs = System.nanoTime();
        Map<ProcessStatus, Long> still = new HashMap<>();
        for (ProcessStatus one : dead) {
            if (bury(one.pid())) {
                any = true;
            } else if (one.session() == session) {
                long sinceNs = doubtful.getOrDefault(one, nowNs);
                still.put(one, sinceNs);
                if (nowNs - sinceNs > LONG_NS) {
                    forget(one.pid());
                }
            }
        }
        doubtful = still;
        return any;
    }
}
