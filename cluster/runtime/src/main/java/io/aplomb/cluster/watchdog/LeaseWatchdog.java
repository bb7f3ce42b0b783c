package io.aplomb.cluster.watchdog;

import io.aplomb.cluster.lease.LeaseExpiryPolicy;
import io.aplomb.linux.Descriptors;
import io.aplomb.linux.Processes;
import io.aplomb.linux.SystemCallException;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Daemon-side handle of the lease watchdog, a separate process that stops this node's resources
 * when its lease expires. This class starts the process, sends it commands and receives its
 * reports. If the process dies or hangs, it is restarted with the full state.
 *
 * <p>Thread-safe. Only the close methods wait for the process.
 */
public final class LeaseWatchdog implements Closeable {

    private static final Logger LOG = LoggerFactory.getLogger(LeaseWatchdog.class);

    private static final int READ_BYTES = 1 << 14;
    private static final int SIGKILL = 9;
    private static final long RESTART_DELAY_MS = 1_000;
    private static final long SHUTDOWN_TIMEOUT_MS = 5_000;

    /** A process that lives at least this long does not count as a failed start. */
    private static final long MIN_UPTIME_NS = TimeUnit.SECONDS.toNanos(1);

    private final List<String> program;
    private final Consumer<WatchdogReport> listener;
    private final WatchdogOutbox outbox;
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile int pid;

    private LeaseWatchdog(
            LeaseWatchdogSettings settings,
            List<String> program,
            Consumer<WatchdogReport> listener) {
        this.program = List.copyOf(program);
        this.listener = listener;
        this.outbox = new WatchdogOutbox(settings);
    }

    /**
     * Starts the watchdog in the network namespace of the calling thread.
     *
     * @param reportLog the log to which it writes its reports once the daemon is gone
     * @param listener receives all reports in order, and must return promptly
     * @throws IOException if the process cannot be started
     */
    public static LeaseWatchdog start(
            LeaseWatchdogSettings settings,
            LeaseWatchdogLog reportLog,
            Consumer<WatchdogReport> listener)
            throws IOException {
        LeaseWatchdog watchdog =
                new LeaseWatchdog(settings, WatchdogLauncher.commandLine(reportLog), listener);
        Running first = watchdog.spawn();
        Thread _ =
                Thread.ofPlatform()
                        .daemon()
                        .name("lease-watchdog")
                        .start(() -> watchdog.supervise(first));
        return watchdog;
    }

    /** Applies new settings, which also affect any stop in progress. */
    public void configure(LeaseWatchdogSettings settings) {
        outbox.configure(settings);
    }

    /**
     * Sets the time until which this node may keep its resources.
     *
     * @param deadlineNs a {@link System#nanoTime} value, which may also shorten the current lease
     * @param policy the action to take when the deadline passes
     */
    public void lease(long deadlineNs, LeaseExpiryPolicy policy) {
        outbox.lease(new WatchdogCommand.Lease(deadlineNs, policy));
    }

    /**
     * Registers a resource. Call this before starting the resource, and again when its stop steps
     * change.
     *
     * @return a future that completes once the watchdog knows the resource, after which it may be
     *     started
     */
    public CompletableFuture<Void> register(LeasedResource resource) {
        return outbox.register(resource);
    }

    /** Unregisters a resource. Call this after the resource has stopped. */
    public void release(String id) {
        outbox.release(id);
    }

    /** Returns the PID of the watchdog, which changes on a restart. */
    public int pid() {
        return pid;
    }

    /**
     * Shuts down the watchdog and waits for it to exit. It finishes any stops in progress but
     * starts no new ones.
     */
    @Override
    public void close() {
        close(false);
    }

    /**
     * Like {@link #close()}, but the watchdog first stops all registered resources. If that fails
     * and self-fencing is configured, it fences this machine, because no other process remains to
     * do so.
     */
    public void closeAndStop() {
        close(true);
    }

    private void close(boolean stopAll) {
        outbox.close(stopAll);
        // The watchdog finishes any stops in progress before it exits.
        long shutdownMs = outbox.settings().stopMarginMs() + SHUTDOWN_TIMEOUT_MS;
        try {
            if (!ended.await(shutdownMs, TimeUnit.MILLISECONDS)) {
                kill();
            }
        } catch (InterruptedException interrupted) {
            kill();
            Thread.currentThread().interrupt();
        }
    }

    /** A running watchdog process and the daemon's ends of its pipes. */
    private record Running(int pid, int commandsFd, int reportsFd) {}

    private Running spawn() throws SystemCallException {
        Descriptors.Pipe commands = Descriptors.pipe();
        Descriptors.Pipe reports = Descriptors.pipe();
        try {
            List<String> variables = new ArrayList<>();
            WatchdogLauncher.ENVIRONMENT.forEach(
                    (name, value) -> variables.add(name + '=' + value));
            Descriptors.makeNonBlocking(commands.writeFd());
            pid =
                    Processes.spawnIsolated(
                            program.getFirst(),
                            program,
                            variables,
                            commands.readFd(),
                            reports.writeFd());
            return new Running(pid, commands.writeFd(), reports.readFd());
        } catch (SystemCallException refused) {
            Descriptors.close(commands.writeFd());
            Descriptors.close(reports.readFd());
            throw refused;
        } finally {
            Descriptors.close(commands.readFd());
            Descriptors.close(reports.writeFd());
        }
    }

    private void supervise(Running first) {
        try {
            communicate(first);
            while (!outbox.isClosed()) {
                try {
                    communicate(spawn());
                } catch (SystemCallException refused) {
                    LOG.error("cannot start the lease watchdog: {}", refused.getMessage());
                    outbox.pause(RESTART_DELAY_MS);
                }
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } finally {
            outbox.abandon();
            ended.countDown();
        }
    }

    /** Exchanges messages with a watchdog process until it exits. */
    private void communicate(Running running) throws InterruptedException {
        long startNs = System.nanoTime();
        WatchdogCommandWriter writer =
                new WatchdogCommandWriter(outbox, running.commandsFd, this::kill);
        Thread writing = Thread.ofPlatform().daemon().name("lease-watchdog-commands").start(writer);
        String cause = "its pipe was closed";
        try {
            receive(running.reportsFd);
        } catch (SystemCallException broken) {
            cause = broken.getMessage();
        }
        writer.stop();
        writing.join();
        String status = terminate(running);
        if (!outbox.isClosed()) {
            notifyListener(new WatchdogReport.Died(running.pid, cause + ", " + status));
            if (System.nanoTime() - startNs < MIN_UPTIME_NS) {
                outbox.pause(RESTART_DELAY_MS);
            }
        }
    }

    private void receive(int fd) throws SystemCallException {
        LineBuffer input = new LineBuffer();
        for (byte[] bytes = Descriptors.read(fd, READ_BYTES);
                bytes.length > 0;
                bytes = Descriptors.read(fd, READ_BYTES)) {
            input.add(bytes).forEach(this::receive);
        }
    }

    private void receive(String line) {
        WatchdogReport report;
        try {
            report = WatchdogReportCodec.read(line);
        } catch (IllegalArgumentException unreadable) {
            // The JVM may print its own messages to this pipe.
            LOG.warn("lease watchdog output: {}", line);
            return;
        }
        if (report instanceof WatchdogReport.Acknowledged(long number)) {
            outbox.acknowledge(number);
        } else {
            notifyListener(report);
        }
    }

    private void notifyListener(WatchdogReport report) {
        try {
            listener.accept(report);
        } catch (RuntimeException failure) {
            LOG.error("{}", report, failure);
        }
    }

    /**
     * Closes the pipes, and kills and reaps the process. A watchdog that has closed its pipes is
     * useless even if it is still alive.
     */
    private static String terminate(Running running) {
        try {
            Descriptors.close(running.commandsFd);
            Descriptors.close(running.reportsFd);
            boolean _ = Processes.signal(running.pid, SIGKILL);
            return "status " + Processes.awaitStatus(running.pid);
        } catch (SystemCallException refused) {
            return refused.reason();
        }
    }

    private void kill() {
        try {
            boolean _ = Processes.signal(pid, SIGKILL);
        } catch (SystemCallException refused) {
            LOG.error("the lease watchdog hangs and cannot be killed: {}", refused.getMessage());
        }
    }
}
