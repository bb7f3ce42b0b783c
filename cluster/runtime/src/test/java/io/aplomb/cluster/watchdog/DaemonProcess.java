package io.aplomb.cluster.watchdog;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.cluster.lease.LeaseConfiguration;
import io.aplomb.cluster.lease.LeaseExpiryPolicy;
import io.aplomb.cluster.lease.LeaseTiming;
import io.aplomb.cluster.watchdog.proto.WatchdogProto;
import io.aplomb.lab.fixture.NetworkThread;
import io.aplomb.linux.Poller;
import io.aplomb.linux.ProcessDescriptor;
import io.aplomb.linux.Processes;
import io.aplomb.linux.SystemCallException;
import io.aplomb.testkit.ChildJvm;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Handle for a {@link WatchdogTestDaemon} that runs in its own network namespace. */
final class DaemonProcess implements AutoCloseable {
    private static final int SIGSTOP = 19;
    private static final int SIGCONT = 18;
    private static final int SIGKILL = 9;
    private static final int TIMEOUT_S = 60;

    private final Process process;
    private final BlockingQueue<WatchdogMessage.Status> answers = new LinkedBlockingQueue<>();
    private final RecordingWatchdogListener reports = new RecordingWatchdogListener();
    private volatile int watchdogPid;

    private DaemonProcess(Process process) {
        this.process = process;
    }

    static DaemonProcess start(NetworkThread machine, Path state, LeaseWatchdogSettings settings)
            throws Exception {
        ProcessBuilder builder =
                new ProcessBuilder(
                                ChildJvm.command(
                                        "-XX:+UseSerialGC",
                                        "-cp",
                                        System.getProperty("java.class.path"),
                                        WatchdogTestDaemon.class.getName(),
                                        state.toString()))
                        .redirectError(ProcessBuilder.Redirect.INHERIT);
        DaemonProcess daemon = new DaemonProcess(machine.run(builder::start));
        Thread.ofVirtual().start(daemon::read);
        daemon.send(new WatchdogCommand.Configure(settings));
        daemon.send(new WatchdogCommand.ConfigureLease(SoleVoter.leased()));
        return daemon;
    }

    int watchdogPid() {
        return watchdogPid;
    }

    /** Sends a command, and returns the status after the watchdog has processed it. */
    WatchdogMessage.Status send(WatchdogCommand command) throws Exception {
        WatchdogCommandCodec.toProto(command).writeDelimitedTo(process.getOutputStream());
        process.getOutputStream().flush();
        WatchdogMessage.Status answer = answers.poll(TIMEOUT_S, TimeUnit.SECONDS);
        assertThat(answer).as("the answer to %s", command).isNotNull();
        return answer;
    }

    /**
     * Ends the lease after a time, and returns a lower bound of its deadline as a {@link
     * System#nanoTime} value.
     */
    long expireIn(int ms) throws Exception {
        long deadlineNs = 0;
        for (LeaseConfiguration each : SoleVoter.expiring(ms, LeaseExpiryPolicy.STOP, Set.of())) {
            deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ms);
            send(new WatchdogCommand.ConfigureLease(each));
        }
        return deadlineNs;
    }

    /** Shortens the time for which the daemon may be absent. */
    void setDaemonTimeout(int ms) throws Exception {
        LeaseTiming timing = new LeaseTiming(20, 260, 300, ms);
        send(
                new WatchdogCommand.ConfigureLease(
                        SoleVoter.leased(LeaseExpiryPolicy.STOP, timing, Set.of())));
    }

    void register(LeasedResource resource) throws Exception {
        send(new WatchdogCommand.Register(resource));
    }

    <T extends WatchdogReport> T await(Class<T> kind) throws InterruptedException {
        return reports.next(kind);
    }

    /** Returns the daemon's exit status. */
    int awaitDaemonExit() throws InterruptedException {
        assertThat(process.waitFor(TIMEOUT_S, TimeUnit.SECONDS)).isTrue();
        return process.exitValue();
    }

    private void read() {
        try (InputStream in = process.getInputStream()) {
            for (WatchdogProto.Message next = WatchdogProto.Message.parseDelimitedFrom(in);
                    next != null;
                    next = WatchdogProto.Message.parseDelimitedFrom(in)) {
                switch (WatchdogMessageCodec.fromProto(next)) {
                    case WatchdogMessage.Hello hello ->
                            watchdogPid = hello.pid() == 0 ? watchdogPid : hello.pid();
                    case WatchdogMessage.Status status -> answers.add(status);
                    case WatchdogMessage.Paths _ -> {}
                    case WatchdogMessage.Report(WatchdogReport report) -> reports.report(report);
                }
            }
        } catch (IOException ended) {
            // The process was killed. All its earlier output has been read.
        }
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

    @Override
    public void close() throws IOException {
        process.destroyForcibly().onExit().join();
        Processes.signal(watchdogPid, SIGKILL);
    }
}
