package io.aplomb.daemon.watchdog;

import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.cluster.watchdog.WatchdogProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the virtual IPs of keepalived.conf in the watchdog process, where they do not depend on the
 * daemon. It uses the process that holds the lease, and starts one if no node is running.
 *
 * <p>VRRP must never run twice on a machine. It is therefore started only after every watchdog
 * process of the state directory has answered that it does not run it.
 *
 * <p>Thread-safe; changes are serialized.
 */
public final class VrrpSupervisor {
    private static final Logger LOG = LoggerFactory.getLogger("aplomb.daemon");
    private static final long START_POLL_NS = TimeUnit.MILLISECONDS.toNanos(20);

    /** Limit on the polls for a process that is starting, which amount to at least 30 seconds. */
    private static final int MAX_START_POLLS = 1_500;

    /** Prefixes of the variables that VRRP uses. No others are passed on. */
    private static final List<String> VARIABLES =
            List.of("APLOMB_", "XDG_", "HOME", "LANG", "LC_", "TMPDIR");

    private final Path state;
    private final Map<String, String> environment = new HashMap<>();
    private final WatchdogProgram program = new WatchdogProgram(WatchdogMain.class, this::isShared);
    private volatile @Nullable VrrpConnection current;

    /** The process that runs VRRP, or is about to; 0 if there is none. */
    private volatile int sharedPid;

    /**
     * @param state the node's state directory
     */
    public VrrpSupervisor(Path state, Map<String, String> environment) {
        this.state = state;
        this.environment.putAll(environment);
        this.environment.keySet().removeIf(name -> VARIABLES.stream().noneMatch(name::startsWith));
    }

    /** Returns the program that the node must use as its watchdog process. */
    public WatchdogProgram program() {
        return program;
    }

    /** Returns whether a PID is that of a watchdog process of the state directory. */
    public static boolean isWatchdog(Path state, long pid) {
        return Files.exists(VrrpConnection.socket(state, (int) pid));
    }

    private boolean isShared(int pid) {
        return pid == sharedPid;
    }

    /**
     * Looks for the virtual IPs that an earlier daemon has left running. Call this before the node
     * starts, which would otherwise end their process as unused.
     *
     * @throws IOException if a watchdog process does not answer
     */
    public synchronized void adopt() throws IOException {
        if (!isRunning()) {
            use(find(VrrpConnection.Reply::running).orElse(null));
        }
    }

    private void use(@Nullable VrrpConnection connection) {
        current = connection;
        sharedPid = connection == null ? 0 : connection.pid();
    }

    private Optional<VrrpConnection> find(Predicate<VrrpConnection.Reply> wanted)
            throws IOException {
        for (int pid : VrrpConnection.pids(state)) {
            Optional<VrrpConnection> connection = VrrpConnection.open(state, pid);
            if (connection.isPresent()) {
                if (wanted.test(connection.get().query())) {
                    return connection;
                }
                connection.get().close();
            }
        }
        return Optional.empty();
    }

    /** Returns whether the virtual IPs are running. Does not block. */
    public boolean isRunning() {
        VrrpConnection connection = current;
        return connection != null && !connection.ended().isDone();
    }

    /** Returns a future that completes when the virtual IPs that are running now have ended. */
    public CompletableFuture<Void> ended() {
        VrrpConnection connection = current;
        return connection == null ? CompletableFuture.completedFuture(null) : connection.ended();
    }

    /**
     * Starts the virtual IPs of a valid file, or reloads it.
     *
     * @param hasNode returns whether a node is running, which provides the watchdog process
     */
    public synchronized ActionOutcome apply(Path file, BooleanSupplier hasNode) throws IOException {
        adopt();
        retireIfOutdated();
        VrrpConnection connection = current;
        if (connection == null) {
            connection = awaitProcess(hasNode);
            sharedPid = connection.pid();
        }
        VrrpConnection.Reply reply = connection.apply(file, environment);
        if (reply.running()) {
            use(connection);
        } else {
            release(connection);
        }
        return reply.outcome();
    }

    /** Stops VRRP in a process of another build, unless that would move an address. */
    private void retireIfOutdated() throws IOException {
        VrrpConnection connection = current;
        if (connection == null) {
            return;
        }
        VrrpConnection.Reply reply = connection.query();
        if (!reply.thisBuild() && reply.serving()) {
            LOG.info(
                    "the watchdog process {} is of another build; it stays while it holds a virtual IP",
                    connection.pid());
        } else if (!reply.thisBuild()) {
            LOG.info(
                    "the watchdog process {} is of another build, and is replaced",
                    connection.pid());
            connection.stop(true);
            release(connection);
        }
    }

    private VrrpConnection awaitProcess(BooleanSupplier hasNode) throws IOException {
        int spawned = 0;
        for (int poll = 0; poll < MAX_START_POLLS; poll++) {
            Optional<VrrpConnection> found = find(VrrpConnection.Reply::thisBuild);
            if (found.isPresent()) {
                return found.get();
            }
            if (spawned != 0 && !VrrpConnection.isAlive(spawned)) {
                throw new IOException("the watchdog process has exited during its start");
            }
            if (spawned == 0 && !hasNode.getAsBoolean()) {
                spawned = program.spawn(state);
            }
            LockSupport.parkNanos(START_POLL_NS);
        }
        throw new IOException("the watchdog process does not start");
    }

    /**
     * Releases the addresses, including those of an earlier daemon. A process without a lease then
     * exits.
     */
    public synchronized void stop() throws IOException {
        adopt();
        VrrpConnection connection = current;
        if (connection != null) {
            connection.stop(false);
            release(connection);
        }
    }

    private void release(VrrpConnection connection) throws IOException {
        use(null);
        connection.close();
    }

    /** Disconnects, and leaves the virtual IPs running for the next daemon. */
    public synchronized void detach() throws IOException {
        VrrpConnection connection = current;
        if (connection != null) {
            connection.close();
        }
    }
}
