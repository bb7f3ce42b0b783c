package io.aplomb.system.platform;

import io.aplomb.system.RunsClusters;
import java.nio.file.Path;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the {@link RehearsalSteps}. */
@RunsClusters
@Order(2)
@Timeout(1500)
class RehearsalGuideTest {
    @Test
    void rehearsal_reportsLocksAndARemovedColumn_andRefreshGivesStagingMaskedData(
            @TempDir Path directory) throws Exception {
        PlatformLab lab = new PlatformLab(directory);
        try {
            SeparatedApplications platform = new SeparatedApplications(lab, directory);
            platform.startWithBackups();
            new LaptopSteps(lab, directory).startSshd();
            RehearsalSteps steps = new RehearsalSteps(lab, platform);
            steps.rehearse();
            steps.refresh();
        } finally {
            lab.printLogsAndRemove();
        }
    }
}
