package io.aplomb.system.cluster;

import io.aplomb.lab.machine.LabMachine;
import io.aplomb.system.Launcher;
import io.aplomb.system.RunsClusters;
import io.aplomb.system.cluster.lab.ClusterLab;
import io.aplomb.system.cluster.lab.ClusterUnderLoad;
import io.aplomb.system.cluster.lab.MachineClock;
import io.aplomb.system.cluster.lab.StateDisk;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a cluster under load with faults in its environment: wrong clocks and full disks. */
@RunsClusters
class ClusterEnvironmentTest {
    private static final long DAY_S = 86_400;

    @TempDir private Path directory;

    private ClusterLab lab() throws Exception {
        return ClusterLab.boot(
                directory, Launcher.built(), List.of("n1", "n2", "n3"), List.of("192.168.1."));
    }

    @Test
    void clocksJump_nothingMovesAndTakeoversWork() throws Exception {
        try (ClusterLab lab = lab()) {
            for (LabMachine machine : lab.machines()) {
                MachineClock.install(machine);
            }
            try (ClusterUnderLoad cluster = ClusterUnderLoad.form(lab)) {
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
    }

    @Test
    void fullDisk_neverRunsASecondCopyAndRecovers() throws Exception {
        try (ClusterLab lab = lab()) {
            for (LabMachine machine : lab.machines()) {
                StateDisk.create(machine);
            }
            try (ClusterUnderLoad cluster = ClusterUnderLoad.form(lab)) {
                LabMachine holder = cluster.holder();

                StateDisk.fill(holder);
                cluster.growLog(cluster.others(holder).getFirst());
                // Wait for several changes that this machine cannot persist.
                cluster.awaitChanges(10);
                cluster.awaitTakeover(holder);
                cluster.assertNeverTwice();
                StateDisk.free(holder);
                lab.daemon(holder).kill();
                lab.startDaemon(holder);
                cluster.awaitHealthy();
            }
        }
    }
}
