package io.aplomb.lab.machine;

import io.aplomb.lab.topology.MachinePlan.Endpoint;
import io.aplomb.lab.topology.MachinePlan.ServicePlan;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A program that a machine starts at boot. Thread-safe. */
public final class LabService {
    /** Time between SIGTERM and SIGKILL. */
    private static final Duration STOP_LIMIT = Duration.ofSeconds(30);

    private static final Duration READY_LIMIT = Duration.ofMinutes(5);
    private static final int CONNECT_LIMIT_MS = 500;
    private static final int PAUSE_MS = 30;
    private static final int LOG_TAIL_LINES = 15;

    private final LabMachine machine;
    private final ServicePlan plan;
    private volatile @Nullable LabProcess process;

    LabService(LabMachine machine, ServicePlan plan) {
        this.machine = machine;
        this.plan = plan;
    }

    public ServicePlan plan() {
        return plan;
    }

    /** Returns the file that holds the output of all its runs. */
    public Path logFile() {
        return machine.directory().resolve(plan.name() + ".log");
    }

    /** Returns the current or last process; empty before the first start. */
    public Optional<LabProcess> process() {
        return Optional.ofNullable(process);
    }

    public boolean isAlive() {
        return process().filter(LabProcess::isAlive).isPresent();
    }

    /** Returns whether a long-running service has exited. */
    boolean hasEnded() {
        return !plan.once() && process().isPresent() && !isAlive();
    }

    /**
     * Starts the service. Waits for a one-shot service to finish.
     *
     * @throws IOException if it is already running, or a one-shot service fails
     */
    public synchronized void start() throws IOException {
        if (isAlive()) {
            throw new IOException(
                    "%s/%s is already running".formatted(machine.name(), plan.name()));
        }
        LabProcess started = machine.start(List.of("sh", "-c", plan.command()), logFile());
        process = started;
        if (plan.once() && (!started.waitFor(READY_LIMIT) || started.exitCode().orElse(-1) != 0)) {
            throw failure("failed");
        }
    }

    /** Sends SIGTERM, then SIGKILL if the service does not exit. */
    public void stop() throws IOException {
        if (isAlive()) {
            process().orElseThrow().stop(STOP_LIMIT);
        }
    }

    /**
     * Waits until the service accepts connections on its readiness endpoint.
     *
     * @throws IOException with the end of its log, if it exits or takes longer than five minutes
     */
    public void awaitReady() throws IOException {
        if (plan.once()) {
            return;
        }
        long deadlineNs = System.nanoTime() + READY_LIMIT.toNanos();
        while (!isAlive() || !acceptsConnections()) {
            if (!isAlive()) {
                throw failure("has ended");
            }
            if (System.nanoTime() > deadlineNs) {
                throw failure("does not answer on " + plan.ready().orElseThrow());
            }
            pause();
        }
    }

    private static void pause() throws IOException {
        try {
            TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new java.io.InterruptedIOException("interrupted while a service was starting");
        }
    }

    private boolean acceptsConnections() throws IOException {
        if (plan.ready().isEmpty()) {
            return true;
        }
        try (SocketChannel channel = machine.call(SocketChannel::open)) {
            channel.socket().connect(address(plan.ready().get()), CONNECT_LIMIT_MS);
            return true;
        } catch (IOException notYet) {
            return false;
        }
    }

    private InetSocketAddress address(Endpoint endpoint) {
        return new InetSocketAddress(
                endpoint.address().map(Object::toString).orElseGet(machine::address),
                endpoint.port());
    }

    IOException failure(String what) throws IOException {
        List<String> log = Files.readAllLines(logFile());
        List<String> tail = log.subList(Math.max(0, log.size() - LOG_TAIL_LINES), log.size());
        return new IOException(
                "%s/%s %s:%n  %s"
                        .formatted(machine.name(), plan.name(), what, String.join("\n  ", tail)));
    }
}
