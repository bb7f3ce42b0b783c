package io.aplomb.databases.node;

import io.aplomb.cluster.agent.AgentPaths;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.databases.model.Member;
import io.aplomb.databases.model.Phase;
import io.aplomb.databases.model.ReplicaSet;
import io.aplomb.databases.server.Account;
import io.aplomb.databases.server.GaleraGroup;
import io.aplomb.databases.server.Inspection;
import io.aplomb.databases.server.ServerProcesses;
import io.aplomb.host.time.Loop;
import io.aplomb.host.time.SystemClock;
import io.aplomb.linux.ChildProcess;
import io.aplomb.linux.ProcessTable;
import io.aplomb.linux.RunningProcess;
import io.aplomb.linux.UserDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The supervisor of the Galera arbitrators (garbd) that this node runs. Thread-safe.
 *
 * <p>An arbitrator is no cluster resource, because a witness runs none, and it needs no lease,
 * because it has no data. It runs while its set has a primary component to join.
 */
final class Arbitrators implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Arbitrators.class);
    private static final String PROGRAM = "garbd";
    private static final Duration RESTART_DELAY = Duration.ofSeconds(2);

    /** Time in which an arbitrator announces that it leaves, so that the quorum shrinks with it. */
    private static final Duration LEAVE_LIMIT = Duration.ofSeconds(3);

    private final ClusterNode node;
    private final AgentPaths paths;
    private final Loop loop;

    /** The arbitrators by the name of their set. Guarded by this. */
    private final Map<String, Arbitrator> running = new HashMap<>();

    /** Starts the thread. */
    Arbitrators(ClusterNode node, AgentPaths paths) {
        this.node = node;
        this.paths = paths;
        this.loop = new Loop("db-arbitrators", this::reconcile, this::pauseMs);
        loop.start();
    }

    /** Examines the installation on an arbitrator's node. */
    static Inspection inspect() {
        List<String> errors =
                Stream.of("/usr/bin", "/usr/sbin", "/usr/local/bin")
                                .anyMatch(each -> Files.isExecutable(Path.of(each, PROGRAM)))
                        ? List.of()
                        : List.of(
                                "garbd is not installed; install galera-arbitrator-4, or give --arbitrator none");
        return new Inspection("", "", "", false, Inspection.Role.STOPPED, errors, List.of());
    }

    /** Notes that the cluster's state has changed. It does not block. */
    void wake() {
        loop.wake();
    }

    private synchronized long pauseMs() {
        return running.isEmpty() ? Loop.UNTIL_WOKEN : RESTART_DELAY.toMillis();
    }

    private synchronized void reconcile() throws InterruptedException {
        ClusterState state = node.state();
        List<String> names =
                SetStore.names(state).stream()
                        .filter(each -> !loop.isStopped() && isArbitratorOf(each))
                        .toList();
        stopAllBut(names);
        for (String name : names) {
            running.computeIfAbsent(name, Arbitrator::new).reconcile(state.isUp(node.self()));
        }
    }

    /** Returns whether a set's arbitrator runs, with the group key that has a digest. */
    synchronized boolean hasKey(String name, String digest) {
        Arbitrator arbitrator = running.get(name);
        return arbitrator != null
                && arbitrator.processes.isRunning()
                && GaleraGroup.digest(arbitrator.credentials).equals(digest);
    }

    boolean isArbitratorOf(String name) {
        return new SetStore(node, name)
                .set()
                .settings()
                .arbitrator()
                .equals(Optional.of(node.self()));
    }

    private void stopAllBut(List<String> names) throws InterruptedException {
        for (Arbitrator each : List.copyOf(running.values())) {
            if (!names.contains(each.name)) {
                each.remove();
                running.remove(each.name);
            }
        }
    }

    /** Ends the thread and the arbitrators. */
    @Override
    public synchronized void close() {
        loop.stop();
        try {
            stopAllBut(List.of());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private final class Arbitrator {
        private final SetStore store;
        private final GaleraGroup group;
        private final ServerProcesses processes;
        private final String name;
        private List<String> arguments = List.of();
        private String credentials = "";
        private boolean searched;
        private long dueMs = SystemClock.nowMs();

        Arbitrator(String name) {
            this.name = name;
            this.store = new SetStore(node, name);
            this.group =
                    new GaleraGroup(
                            new NodeEnvironment(node, paths, store::set, () -> {}, _ -> {}));
            this.processes = new ServerProcesses(name + "-arbitrator", paths, loop::wake);
        }

        void reconcile(boolean online) throws InterruptedException {
            try {
                startOrStop(store.set(), online);
            } catch (IOException failed) {
                LOG.warn("{}: cannot start the arbitrator: {}", name, failed.getMessage());
            }
        }

        private void startOrStop(ReplicaSet set, boolean online)
                throws IOException, InterruptedException {
            Account account = account();
            Path directory = directory(account);
            List<String> wanted = arguments(directory);
            adoptOnce(account, directory);
            boolean unused =
                    !online
                            || set.phase() instanceof Phase.Standby
                            || set.members().stream()
                                    .allMatch(each -> each.state() == Member.State.OFFLINE);
            // Unlike a server, garbd cannot reload its key. It can rejoin only a set that serves.
            if (unused
                    || !wanted.equals(arguments)
                    || (set.phase() instanceof Phase.Serving
                            && !group.credentials().equals(credentials))) {
                stop();
            }
            if (!unused
                    && set.phase() instanceof Phase.Serving
                    && !processes.isRunning()
                    && SystemClock.nowMs() >= dueMs) {
                dueMs = SystemClock.nowMs() + RESTART_DELAY.toMillis();
                account.createDirectory(directory);
                credentials = group.credentials();
                account.write(directory.resolve("group.pem"), credentials);
                processes.start(account, wanted);
                arguments = wanted;
            }
        }

        private static Account account() throws IOException {
            return Account.of(UserDatabase.user("mysql").isPresent() ? "mysql" : "nobody");
        }

        /** Returns the arbitrator's directory. The state directory is closed to other accounts. */
        private Path directory(Account account) {
            return (account.switched() ? Path.of("/run") : paths.run())
                    .resolve("aplomb-arbitrator-" + name);
        }

        /** Stops the process, and removes the group's key. */
        void remove() throws InterruptedException {
            stop();
            try {
                Account account = account();
                Path key = directory(account).resolve("group.pem");
                account.system().run(() -> Files.deleteIfExists(key));
            } catch (IOException failed) {
                LOG.warn("{}: cannot remove the arbitrator's key: {}", name, failed.getMessage());
            }
        }

        private List<String> arguments(Path directory) {
            return List.of(
                    PROGRAM,
                    "--workdir=" + directory,
                    "--name=" + node.self(),
                    "--group=" + group.name(),
                    "--address=" + group.address(),
                    "--options=" + group.providerOptions(directory.resolve("group.pem")));
        }

        /** Takes over the process of a daemon that was killed. */
        private void adoptOnce(Account account, Path directory) throws IOException {
            Optional<RunningProcess> found =
                    searched
                            ? Optional.empty()
                            : processes
                                    .recordedProcess()
                                    .flatMap(each -> ProcessTable.find(each.pid()));
            if (found.isPresent()) {
                processes.adopt(found.get().pid());
                arguments = found.get().commandLine();
                credentials = account.read(directory.resolve("group.pem"));
            }
            searched = true;
        }

        void stop() throws InterruptedException {
            try {
                processes.signal(ChildProcess.SIGTERM);
                if (!processes.awaitExit(LEAVE_LIMIT)) {
                    processes.signal(ChildProcess.SIGKILL);
                }
            } catch (IOException failed) {
                LOG.warn("{}: cannot stop the arbitrator: {}", name, failed.getMessage());
            }
        }
    }
}
