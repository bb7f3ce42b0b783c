package io.aplomb.cluster.watchdog;

import static io.aplomb.cluster.watchdog.WatchdogDeviceDriver.TIMEOUT_S;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.ChildJvm;
import io.aplomb.testkit.Guest;
import io.aplomb.testkit.SystemTest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the lease watchdog with the softdog device of a real kernel, in a virtual machine. */
@SystemTest
@Timeout(600)
class WatchdogDeviceTest {
    /** Outlasts the device's timeout on the guest's clock, and then prints the device's state. */
    private static final String STATE_LATER =
            "sleep %d; cat /sys/class/watchdog/watchdog0/state".formatted(2 * TIMEOUT_S);

    @TempDir private Path directory;

    @Test
    void kernel_survivesFeedingAndShutdown_andResetsWhenTheWatchdogIsKilled() throws Exception {
        try (Guest guest = boot(directory)) {
            ask(guest, "start");
            assertThat(guest.run(STATE_LATER)).isEqualTo("active\n");

            assertThat(ask(guest, "shut-down")).isEqualTo("true");
            assertThat(guest.run(STATE_LATER)).isEqualTo("inactive\n");

            assertResetAfter("KILL", guest);
        }
    }

    static void assertResetAfter(String signal, Guest guest) throws Exception {
        int pid = Integer.parseInt(ask(guest, "start"));

        // The daemon is stopped too, because it would replace the watchdog.
        guest.run("kill -STOP $(cat /run/driver.pid); kill -%s %d".formatted(signal, pid));

        assertThat(guest.stopsWithin(Duration.ofMinutes(2))).as("the guest resets").isTrue();
        assertThat(guest.kernelLog()).contains("softdog: Initiating system reboot");
    }

    static Guest boot(Path directory) throws Exception {
        return Guest.boot(directory, List.of("softdog"), List.of());
    }

    /** Sends a line to the driver, which is started on first use, and returns its answer. */
    private static String ask(Guest guest, String request) throws Exception {
        String script =
                """
                if [ ! -e /run/driver.pid ]; then
                  mkdir /run/state; mkfifo /run/requests /run/answers
                  %s -cp '%s' %s /run/state 0<>/run/requests 1<>/run/answers 2>/run/driver.log &
                  echo $! >/run/driver.pid
                fi
                echo %s >/run/requests
                read -r answer </run/answers || { cat /run/driver.log; exit 1; }
                echo "$answer"
                """;
        return guest.run(
                        script.formatted(
                                ChildJvm.inGuest(),
                                Guest.classPath(),
                                WatchdogDeviceDriver.class.getName(),
                                request))
                .strip();
    }
}
