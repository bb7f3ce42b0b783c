package io.aplomb.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.lab.machine.LabMachine;
import io.aplomb.lab.machine.Signal;
import io.aplomb.system.Launcher;
import io.aplomb.system.RunsClusters;
import io.aplomb.system.cluster.lab.ClusterLab;
import io.aplomb.system.cluster.lab.ClusterUnderLoad;
import io.aplomb.system.cluster.lab.RestState;
import io.aplomb.testkit.Polling;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/**
 * Applies a series of failures to one three-machine cluster under load. After each, every resource
 * must be active exactly once and no change may be lost.
 */
@TestInstance(Lifecycle.PER_CLASS)
@RunsClusters
class ClusterFailureTest {
    private static final long BEYOND_LEASE_MS = 3_500;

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
                        List.of("192.168.1.", "192.168.2."));
        cluster = ClusterUnderLoad.form(lab);
    }

    @BeforeEach
    void healthy() throws Exception {
        cluster.awaitHealthy();
        cluster.resetGaps();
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

    private void report(String event) throws Exception {
        System.out.println(event + ": " + cluster.gaps());
    }

    /** The timeout of 30 s counts from the daemon's last message, shortly before the fault. */
    static void assertDaemonTimeoutHasPassed(long startNs) {
        assertThat(Duration.ofNanos(System.nanoTime() - startNs))
                .isGreaterThan(Duration.ofSeconds(28));
    }

    @Test
    void powerCut_othersTakeOver() throws Exception {
        LabMachine holder = cluster.holder();
        holder.powerOff();
        cluster.awaitTakeover(holder);
        report("power cut");
        lab.bootAgain(holder);
        cluster.awaitHealthy();
    }

    @Test
    void stoppedDaemon_losesWhatItHeldBeforeOthersTakeIt() throws Exception {
        LabMachine holder = cluster.holder();
        long startNs = System.nanoTime();
        lab.daemon(holder).signal(Signal.STOP);
        cluster.awaitTakeover(holder);
        assertDaemonTimeoutHasPassed(startNs);
        report("daemon stopped");
        lab.daemon(holder).signal(Signal.CONT);
        cluster.awaitHealthy();
    }

    @Test
    void daemonRestartedInOrder_staysHealthy() throws Exception {
        LabMachine holder = cluster.holder();
        lab.daemon(holder).stop();
        lab.startDaemon(holder);
        cluster.awaitHealthy();
        report("restart");
    }

    @Test
    void cutOffMachine_stopsWhatItHeld() throws Exception {
        LabMachine holder = cluster.holder();
        lab.isolate(holder);
        cluster.awaitTakeover(holder);
        report("cut off");
        lab.heal();
        cluster.awaitHealthy();
    }

    @Test
    void oneOfTwoNetworks_isEnough() throws Exception {
        LabMachine holder = cluster.holder();
        lab.unplug(holder, 1);
        cluster.awaitHealthy();
        report("second network cut");
        lab.heal();
        cluster.awaitHealthy();
    }

    @Test
    void machineThatCannotSend_neverRunsASecondCopy() throws Exception {
        LabMachine holder = cluster.holder();
        for (LabMachine other : cluster.others(holder)) {
            lab.loseFrames(holder, other);
        }
        cluster.awaitTakeover(holder);
        report("not heard by others");
        lab.heal();
        cluster.awaitHealthy();
    }

    @Test
    void machineThatCannotReceive_neverRunsASecondCopy() throws Exception {
        LabMachine holder = cluster.holder();
        for (LabMachine other : cluster.others(holder)) {
            lab.loseFrames(other, holder);
        }
        cluster.awaitTakeover(holder);
        report("receives nothing");
        lab.heal();
        cluster.awaitHealthy();
    }

    @Test
    void twoMachinesPartitionedFromEachOther_stayHealthy() throws Exception {
        LabMachine holder = cluster.holder();
        LabMachine other = cluster.others(holder).getFirst();
        RestState before = cluster.awaitHealthy();
        lab.loseFrames(holder, other);
        lab.loseFrames(other, holder);
        Polling.pause(BEYOND_LEASE_MS);
        lab.heal();
        cluster.assertUndisturbedSince(before);
    }

    @Test
    void powerCutOfAllMachines_clusterRecovers() throws Exception {
        for (LabMachine machine : lab.machines()) {
            machine.powerOff();
        }
        for (LabMachine machine : lab.machines()) {
            lab.bootAgain(machine);
        }
        cluster.awaitHealthy();
        report("all power cut");
    }
}
