package io.aplomb.cluster.watchdog;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.cluster.controller.LapsePolicy;
import io.aplomb.lab.fixture.NetworkThread;
import io.aplomb.linux.Poller;
import io.aplomb.linux.ProcessDescriptor;
import io.aplomb.linux.Processes;
import io.aplomb.linux.SystemCallException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Handle for a {@link GuardedDaemon} that runs in its own network namespace. */
final class DaemonProcess implements AutoCloseable {
    private static final int SIGSTOP = 19;
    private static final int SIGCONT = 18;
    private static final int SIGKILL = 9;
    private static final int LIMIT_S = 60;

    private final Process process;
    private final Writer orders;
    private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();
    private int guardPid;

    private DaemonProcess(Process process) {
        this.process = process;
        this.orders = process.outputWriter(StandardCharsets.UTF_8);
    }

    static DaemonProcess start(NetworkThread machine, Path diary, GuardSettings settings)
            throws Exception {
        ProcessBuilder builder =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "--enable-native-access=ALL-UNNAMED",
                                "-XX:TieredStopAtLevel=1",
                                "-XX:+UseSerialGC",
                                "-cp",
                                System.getProperty("java.class.path"),
                                GuardedDaemon.class.getName(),
                                diary.toString())
                        .redirectError(ProcessBuilder.Redirect.INHERIT);
        DaemonProcess daemon = new DaemonProcess(machine.run(builder::start));
        Thread.ofVirtual().start(daemon::read);
        daemon.order(new GuardOrder.Configure(settings));
        GuardReport ready = daemon.await("ready");
        daemon.guardPid = ((GuardReport.Ready) ready).pid();
        return daemon;
    }

    int guardPid() {
        return guardPid;
    }

    void order(GuardOrder order) throws IOException {
        write(OrderText.write(order));
    }

    /** Grants a lease starting now and returns its deadline as a {@link System#nanoTime} value. */
    long lease(long ms, LapsePolicy policy) throws Exception {
        write("for " + ms + " " + policy);
        return Long.parseLong(awaitLine("until ").split(" ")[1]);
    }

    /** Registers a resource and waits for the watchdog's acknowledgement. */
    void hold(Hold hold) throws Exception {
        order(new GuardOrder.Keep(hold));
        String _ = awaitLine("held " + hold.id());
    }

    private void write(String line) throws IOException {
        orders.write(line + "\n");
        orders.flush();
    }

    /** Waits for the next report with the given verb. */
    GuardReport await(String verb) throws InterruptedException {
        return ReportText.read(awaitLine(verb + " "));
    }

    private String awaitLine(String prefix) throws InterruptedException {
        String line;
        do {
            line = lines.poll(LIMIT_S, TimeUnit.SECONDS);
            assertThat(line).as("a line %s", prefix).isNotNull();
        } while (!line.startsWith(prefix));
        return line;
    }

    void stop() throws IOException {
        assertThat(Processes.signal((int) process.pid(), SIGSTOP)).isTrue();
    }

    void goOn() throws IOException {
        assertThat(Processes.signal((int) process.pid(), SIGCONT)).isTrue();
    }

    void kill() throws Exception {
        assertThat(Processes.signal((int) process.pid(), SIGKILL)).isTrue();
        assertThat(process.waitFor(LIMIT_S, TimeUnit.SECONDS)).isTrue();
    }

    /** Waits until the watchdog has exited. */
    void awaitGuardEnd() throws IOException {
        awaitEnd(guardPid);
    }

    /** Waits until a process has exited, even if it is not a child of this one. */
    static void awaitEnd(int pid) throws IOException {
        try (ProcessDescriptor process = ProcessDescriptor.open(pid);
                Poller poller = Poller.open()) {
            assertThat(poller.await(List.of(process.fd()), TimeUnit.SECONDS.toNanos(LIMIT_S)))
                    .as("process %d has ended", pid)
                    .isNotEmpty();
        } catch (SystemCallException gone) {
            assertThat(gone.errno()).isEqualTo(SystemCallException.ESRCH);
        }
    }

    private void read() {
        try (BufferedReader reader = process.inputReader(StandardCharsets.UTF_8)) {
            for (@Nullable String line = reader.readLine();
                    line != null;
                    line = reader.readLine()) {
                lines.add(line);
            }
        } catch (IOException ended) {
            // The process was killed. All its earlier output has been read.
            return;
        }
    }

    @Override
    public void close() throws IOException {
        process.destroyForcibly();
        boolean _ = Processes.signal(guardPid, SIGKILL);
    }
}
