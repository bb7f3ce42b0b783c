package io.aplomb.cluster.watchdog;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.cluster.lease.LeaseExpiryPolicy;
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

/** Handle for a {@link WatchdogTestDaemon} that runs in its own network namespace. */
final class DaemonProcess implements AutoCloseable {
    private static final int SIGSTOP = 19;
    private static final int SIGCONT = 18;
    private static final int SIGKILL = 9;
    private static final int TIMEOUT_S = 60;

    private final Process process;
    private final Writer commands;
    private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();
    private int watchdogPid;

    private DaemonProcess(Process process) {
        this.process = process;
        this.commands = process.outputWriter(StandardCharsets.UTF_8);
    }

    static DaemonProcess start(
            NetworkThread machine, Path reportLog, LeaseWatchdogSettings settings)
            throws Exception {
        ProcessBuilder builder =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "--enable-native-access=ALL-UNNAMED",
                                "-XX:TieredStopAtLevel=1",
                                "-XX:+UseSerialGC",
                                "-cp",
                                System.getProperty("java.class.path"),
                                WatchdogTestDaemon.class.getName(),
                                reportLog.toString())
                        .redirectError(ProcessBuilder.Redirect.INHERIT);
        DaemonProcess daemon = new DaemonProcess(machine.run(builder::start));
        Thread.ofVirtual().start(daemon::read);
        daemon.send(new WatchdogCommand.Configure(settings));
        WatchdogReport ready = daemon.await("ready");
        daemon.watchdogPid = ((WatchdogReport.Ready) ready).pid();
        return daemon;
    }

    int watchdogPid() {
        return watchdogPid;
    }

    void send(WatchdogCommand command) throws IOException {
        write(WatchdogCommandCodec.write(command));
    }

    /** Grants a lease starting now and returns its deadline as a {@link System#nanoTime} value. */
    long lease(long ms, LeaseExpiryPolicy policy) throws Exception {
        write("for " + ms + " " + policy);
        return Long.parseLong(awaitLine("until ").split(" ")[1]);
    }

    /** Registers a resource and waits for the watchdog's acknowledgement. */
    void register(LeasedResource resource) throws Exception {
        send(new WatchdogCommand.Register(resource));
        String _ = awaitLine("held " + resource.id());
    }

    private void write(String line) throws IOException {
        commands.write(line + "\n");
        commands.flush();
    }

    /** Waits for the next report with the given verb. */
    WatchdogReport await(String verb) throws InterruptedException {
        return WatchdogReportCodec.read(awaitLine(verb + " "));
    }

    private String awaitLine(String prefix) throws InterruptedException {
        String line;
        do {
            line = lines.poll(TIMEOUT_S, TimeUnit.SECONDS);
            assertThat(line).as("a line %s", prefix).isNotNull();
        } while (!line.startsWith(prefix));
        return line;
    }

    void suspend() throws IOException {
        assertThat(Processes.signal((int) process.pid(), SIGSTOP)).isTrue();
    }

    void resume() throws IOException {
        assertThat(Processes.signal((int) process.pid(), SIGCONT)).isTrue();
    }

    void kill() throws Exception {
        assertThat(Processes.signal((int) process.pid(), SIGKILL)).isTrue();
        assertThat(process.waitFor(TIMEOUT_S, TimeUnit.SECONDS)).isTrue();
    }

    /** Waits until the watchdog has exited. */
    void awaitWatchdogExit() throws IOException {
        awaitExit(watchdogPid);
    }

    /** Waits until a process has exited, even if it is not a child of this one. */
    static void awaitExit(int pid) throws IOException {
        try (ProcessDescriptor process = ProcessDescriptor.open(pid);
                Poller poller = Poller.open()) {
            assertThat(poller.await(List.of(process.fd()), TimeUnit.SECONDS.toNanos(TIMEOUT_S)))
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
        boolean _ = Processes.signal(watchdogPid, SIGKILL);
    }
}
