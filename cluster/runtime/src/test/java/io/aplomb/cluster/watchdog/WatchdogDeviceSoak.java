package io.aplomb.cluster.watchdog;

import io.aplomb.testkit.Guest;
import io.aplomb.testkit.SystemTest;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a real kernel resets the machine if the lease watchdog hangs. */
@SystemTest
@Timeout(600)
class WatchdogDeviceSoak {
    @TempDir private Path directory;

    @Test
    void kernel_resetsWhenTheWatchdogIsStopped() throws Exception {
        try (Guest guest = WatchdogDeviceTest.boot(directory)) {
            WatchdogDeviceTest.assertResetAfter("STOP", guest);
        }
    }
}
