package io.aplomb.cluster.watchdog;

import io.aplomb.cluster.lease.LeaseStatus;
import io.aplomb.cluster.watchdog.LeaseWatchdogSettings.HardwareWatchdogSettings;
import io.aplomb.testkit.Polling;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The program that stands in for the daemon in the guest of {@link WatchdogDeviceTest}. Input lines
 * alternately start a lease watchdog on {@code /dev/watchdog}, which prints its PID, and shut it
 * down, which prints the result.
 */
final class WatchdogDeviceDriver implements LeaseWatchdog.Listener {
    /** The timeout of the device in seconds. */
    static final int TIMEOUT_S = 2;

    private WatchdogDeviceDriver() {}

    /** Runs the program. The argument is the state directory. */
    public static void main(String[] arguments) throws Exception {
        HardwareWatchdogSettings device =
                new HardwareWatchdogSettings(Path.of("/dev/watchdog"), TIMEOUT_S);
        while (Objects.equals(IO.readln(), "start")) {
            LeaseWatchdog watchdog =
                    LeaseWatchdog.open(
                            Path.of(arguments[0]),
                            WatchdogProgram.LEASE_ONLY,
                            "node1",
                            () -> 0,
                            new WatchdogDeviceDriver());
            watchdog.configure(new LeaseWatchdogSettings(20_000, List.of(), Optional.of(device)));
            Polling.await("the device is fed", watchdog::isDeviceFed, () -> "");
            IO.println(watchdog.pid());
            if (Objects.equals(IO.readln(), "shut-down")) {
                IO.println(watchdog.shutDown());
            }
        }
    }

    @Override
    public void status(LeaseStatus status) {
        // The driver has no session.
    }

    @Override
    public void report(WatchdogReport report) {
        System.err.println(report);
    }
}
