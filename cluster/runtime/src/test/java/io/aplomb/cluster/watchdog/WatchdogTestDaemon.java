package io.aplomb.cluster.watchdog;

import io.aplomb.cluster.lease.LeaseConfiguration;
import io.aplomb.cluster.lease.LeaseStatus;
import io.aplomb.cluster.watchdog.proto.WatchdogProto;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * Test daemon that runs in its own process, so that it can be suspended and killed. It forwards the
 * commands from standard input to a lease watchdog, and writes the reports to standard output. It
 * answers each command with the watchdog's PID in a hello message, followed by a status.
 */
final class WatchdogTestDaemon implements LeaseWatchdog.Listener {

    private WatchdogTestDaemon() {}

    /** Runs the daemon. The only argument is the state directory. */
    public static void main(String[] args) throws Exception {
        LeaseWatchdog watchdog =
                LeaseWatchdog.open(
                        Path.of(args[0]),
                        WatchdogProgram.LEASE_ONLY,
                        SoleVoter.NAME,
                        () -> 0,
                        new WatchdogTestDaemon());
        Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().factory())
                .scheduleAtFixedRate(() -> watchdog.keepalive(true), 0, 100, TimeUnit.MILLISECONDS);
        for (WatchdogProto.Command next = WatchdogProto.Command.parseDelimitedFrom(System.in);
                next != null;
                next = WatchdogProto.Command.parseDelimitedFrom(System.in)) {
            WatchdogCommand command = WatchdogCommandCodec.fromProto(next);
            forward(command, watchdog);
            if (!(command instanceof WatchdogCommand.Shutdown)) {
                watchdog.acknowledgement().get();
            }
            write(new WatchdogMessage.Hello(watchdog.pid(), "", "", Optional.empty()));
            write(
                    new WatchdogMessage.Status(
                            watchdog.status(),
                            0,
                            watchdog.isStopping(),
                            watchdog.guarded(),
                            watchdog.isDeviceFed()));
        }
    }

    private static void forward(WatchdogCommand command, LeaseWatchdog watchdog) {
        switch (command) {
            case WatchdogCommand.Register(LeasedResource resource) ->
                    watchdog.register(resource).join();
            case WatchdogCommand.Starting(Set<String> ids) -> watchdog.setStarting(ids).join();
            case WatchdogCommand.Configure(LeaseWatchdogSettings settings) ->
                    watchdog.configure(settings);
            case WatchdogCommand.ConfigureLease(LeaseConfiguration lease) ->
                    watchdog.configure(lease);
            case WatchdogCommand.Shutdown _ -> watchdog.shutDown();
            case WatchdogCommand.Mark _ -> {}
            default -> throw new IllegalArgumentException(command.toString());
        }
    }

    @Override
    public void status(LeaseStatus status) {
        // Only the answers to commands carry a status.
    }

    @Override
    public void report(WatchdogReport report) {
        write(new WatchdogMessage.Report(report));
    }

    private static synchronized void write(WatchdogMessage message) {
        try {
            WatchdogMessageCodec.toProto(message).writeDelimitedTo(System.out);
            System.out.flush();
        } catch (IOException closed) {
            throw new UncheckedIOException(closed);
        }
    }
}
