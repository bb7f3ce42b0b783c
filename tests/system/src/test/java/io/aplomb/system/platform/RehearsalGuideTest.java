package io.aplomb.system.platform;

import io.aplomb.system.RunsClusters;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the {@link RehearsalSteps}. */
@TestInstance(Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@RunsClusters
@Order(2)
@Timeout(600)
class RehearsalGuideTest {
    private PlatformLab lab;
    private RehearsalSteps steps;

    @BeforeAll
    @Timeout(600)
    void build(@TempDir Path directory) throws Exception {
        lab = new PlatformLab(directory);
        SeparatedApplications platform = new SeparatedApplications(lab, directory);
        platform.startWithBackups();
        new LaptopSteps(lab, directory).startSshd();
        steps = new RehearsalSteps(lab, platform);
    }

    @AfterAll
    void printLogsAndRemoveLab() throws Exception {
        if (lab != null) {
            lab.printLogsAndRemove();
        }
    }

    @Test
    @Order(1)
    void rehearsal_reportsLocksAndARemovedColumn() throws Exception {
        steps.rehearse();
    }

    @Test
    @Order(2)
    void refresh_givesStagingMaskedData() throws Exception {
        steps.refresh();
    }
}
