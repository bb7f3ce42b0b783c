package io.aplomb.cluster.watchdog;

import io.aplomb.cluster.controller.LapsePolicy;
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

/** Daemon-side handle of the lease watchdog, a separate process that stops this node's resources when its lease expires. This class starts the process, sends it commands and receives its reports. If the process dies or hangs, it is restarted with the full state. <p>Thread-safe. Only the close methods wait for the process. */
public final class Guard implements Closeable {

    private static final Logger LOG = LoggerFactory.getLogger(Guard.class);

    private static final int READ_BYTES = 1 << 14;
    private static final int SIGKILL = 9;
    private static final long PAUSE_MS = 1_000;
    private static final long FAREWELL_MS = 5_000;

    /** A process that lives at least this long does not count as a failed start. */
    private static final long LIVED_NS = TimeUnit.SECONDS.toNanos(1);

    private final List<String> program;
    private final Consumer<GuardReport> listener;
    private final GuardOutbox outbox;
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile int pid;

    private Guard(GuardSettings settings, List<String> program, Consumer<GuardReport> listener) {
        this.program = List.copyOf(program);
        this.listener = listener;
        this.outbox = new GuardOutbox(settings);
    }

    /** Starts the watchdog in the network namespace of the calling thread. @param diary the log to which it writes its reports once the daemon is gone @param listener receives all reports in order, and must return promptly @throws IOException if the process cannot be started */
    public static Guard start(
            GuardSettings settings, GuardDiary diary, Consumer<GuardReport> listener)
            throws IOException {
        Guard guard = new Guard(settings, GuardProgram.words(diary), listener);
        Running first = guard.spawn();
        Thread _ = Thread.ofPlatform().daemon().name("lease-watchdog").start(() -> guard.supervise(first));
        return guard;
    }

    /** Applies new settings, which also affect any stop in progress. */
    public void configure(GuardSettings settings) {
        outbox.configure(settings);
    }

    /** Sets the time until which this node may keep its resources. @param deadlineNs a {@link System#nanoTime} value, which may also shorten the current lease @param policy the action to take when the deadline passes */
    public void lease(long deadlineNs, LapsePolicy policy) {
        outbox.lease(new GuardOrder.Lease(deadlineNs, policy));
    }

    /** Registers a resource. Call this before starting the resource, and again when its stop steps change. @return a future that completes once the watchdog knows the resource, after which it may be started */
    public CompletableFuture<Void> hold(Hold hold) {
        return outbox.hold(hold);
    }

    /** Unregisters a resource. Call this after the resource has stopped. */
    public void release(String id) {
        outbox.release(id);
    }

    /** Returns the PID of the watchdog, which changes on a restart. */
    public int pid() {
        return pid;
    }

    /** Shuts down the watchdog and waits for it to exit. It finishes any stops in progress but starts no new ones. */
    @Override
    public void close() {
        close(false);
    }

    /** Like {@link #close()}, but the watchdog first stops all registered resources. If that fails and self-fencing is configured, it fences this machine, because no other process remains to do so. */
    public void closeAndStop() {
        close(true);
    }

    private void close(boolean stopAll) {
        outbox.close(stopAll);
        // The watchdog finishes any stops in progress before it exits.
        long farewellMs = outbox.settings().stopMarginMs() + FAREWELL_MS;
        try {
            if (!ended.await(farewellMs, TimeUnit.MILLISECONDS)) {
                kill();
            }
        } catch (InterruptedException asked) {
            kill();
            Thread.currentThread().interrupt();
        }
    }

    /** A running watchdog process and the daemon's ends of its pipes. */
    private record Running(int pid, int ordersFd, int reportsFd) {}

    private Running spawn() throws SystemCallException {
        Descriptors.Pipe orders = Descriptors.pipe();
        Descriptors.Pipe reports = Descriptors.pipe();
        try {
            List<String> variables = new ArrayList<>();
            GuardProgram.ENVIRONMENT.forEach((name, value) -> variables.add(name + '=' + value));
            Descriptors.makeNonBlocking(orders.writeFd());
            pid =
                    Processes.spawnAlone(
                            program.getFirst(),
                            program,
                            variables,
                            orders.readFd(),
                            reports.writeFd());
            return new Running(pid, orders.writeFd(), reports.readFd());
        } catch (SystemCallException refused) {
            Descriptors.close(orders.writeFd());
            Descriptors.close(reports.readFd());
            throw refused;
        } finally {
            Descriptors.close(orders.readFd());
            Descriptors.close(reports.writeFd());
        }
    }

    private void supervise(Running first) {
        try {
            attend(first);
            while (!outbox.isClosed()) {
                try {
                    attend(spawn());
                } catch (SystemCallException refused) {
                    LOG.error("cannot start the lease watchdog: {}", refused.getMessage());
                    outbox.pause(PAUSE_MS);
                }
            }
        } catch (InterruptedException asked) {
            Thread.currentThread().interrupt();
        } finally {
            outbox.abandon();
            ended.countDown();
        }
    }

    /** Exchanges messages with a watchdog process until it exits. */
    private void attend(Running running) throws InterruptedException {
        long startNs = System.nanoTime();
        GuardWriter writer = new GuardWriter(outbox, running.ordersFd, this::kill);
        Thread writing = Thread.ofPlatform().daemon().name("lease-watchdog-commands").start(writer);
        String how = "its pipe was closed";
        try {
            hear(running.reportsFd);
        } catch (SystemCallException broken) {
            how = broken.getMessage();
        }
        writer.stop();
        writing.join();
        String status = end(running);
        if (!outbox.isClosed()) {
            tell(new GuardReport.Died(running.pid, how + ", " + status));
            if (System.nanoTime() - startNs < LIVED_NS) {
                outbox.pause(PAUSE_MS);
            }
        }
    }

    private void hear(int fd) throws SystemCallException {
        LineBuffer input = new LineBuffer();
        for (byte[] octets = Descriptors.read(fd, READ_BYTES);
                octets.length > 0;
                octets = Descriptors.read(fd, READ_BYTES)) {
            input.add(octets).forEach(this::hear);
        }
    }

    private void hear(String line) {
        GuardReport report;
        try {
            report = ReportText.read(line);
        } catch (IllegalArgumentException unreadable) {
            // The JVM may print its own messages to this pipe.
            LOG.warn("lease watchdog output: {}", line);
            return;
        }
        if (report instanceof GuardReport.Seen(long number)) {
            outbox.seen(number);
        } else {
            tell(report);
        }
    }

    private void tell(GuardReport report) {
        try {
            listener.accept(report);
        } catch (RuntimeException fault) {
            LOG.error("{}", report, fault);
        }
    }

    /** Closes the pipes, and kills and reaps the process. A watchdog that has closed its pipes is useless even if it is still alive. */
    private static String end(Running running) {
        try {
            Descriptors.close(running.ordersFd);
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
