package io.aplomb.system.cluster;

import io.aplomb.lab.machine.LabMachine;
import io.aplomb.lab.machine.MachineClock;
import io.aplomb.system.Launcher;
import io.aplomb.system.RunsClusters;
import io.aplomb.system.cluster.lab.ClusterLab;
import io.aplomb.system.cluster.lab.ClusterUnderLoad;
import io.aplomb.system.cluster.lab.StateDisk;
import io.aplomb.testkit.RequiredTool;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Tests one cluster under load with wrong clocks and a full disk, and the alerts that it sends. */
@TestInstance(Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@RunsClusters
@Order(8)
class ClusterEnvironmentTest {
    private static final long DAY_S = 86_400;

    @TempDir private static Path directory;

    private ClusterLab lab;
    private ClusterUnderLoad cluster;

    @BeforeAll
    void form() throws Exception {
        lab =
                ClusterLab.boot(
                        directory,
                        Launcher.built(),
                        List.of("n1", "n2", "n3"),
                        List.of("192.168.1."));
        for (LabMachine machine : lab.machines()) {
            RequiredTool.path("faketime");
            MachineClock.install(machine);
            StateDisk.create(machine);
        }
        cluster = ClusterUnderLoad.form(lab);
    }

    @BeforeEach
    void healthy() throws Exception {
        cluster.awaitHealthy();
    }

    @AfterEach
    void repair() throws Exception {
        lab.repair();
    }

    @AfterAll
    void end() throws Exception {
        if (cluster != null) {
            cluster.close();
        }
        if (lab != null) {
            lab.close();
        }
    }

    @Test
    @Order(1)
    void machineDies_eventsAreReportedOnce_andOneCauseIsOneAlarm() throws Exception {
        AlertSteps.run(cluster);
    }

    @Test
    @Order(2)
    void fullDisk_neverRunsASecondCopyAndRecovers() throws Exception {
        LabMachine holder = cluster.holder();
        StateDisk.fill(holder);
        try {
            cluster.growLog(cluster.others(holder).getFirst());
            // Wait for several changes that this machine cannot persist.
            cluster.awaitChanges(10);
            cluster.awaitTakeover(holder);
            cluster.assertNeverTwice();
        } finally {
            StateDisk.free(holder);
        }
        lab.daemon(holder).kill();
        lab.startDaemon(holder);
        cluster.awaitHealthy();
    }

    /** This test is the last, because it leaves the clocks wrong. */
    @Test
    @Order(3)
    void clocksJump_nothingMovesAndTakeoversWork() throws Exception {
        LabMachine holder = cluster.holder();
        MachineClock.of(holder).jump(DAY_S);
        MachineClock.of(cluster.others(holder).getFirst()).jump(-DAY_S);
        cluster.awaitHealthy();

        long startNs = System.nanoTime();
        lab.daemon(holder).kill();
        cluster.awaitTakeover(holder);
        ClusterFailureTest.assertDaemonTimeoutHasPassed(startNs);
        lab.startDaemon(holder);
        cluster.awaitHealthy();
    }
}
