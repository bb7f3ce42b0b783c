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
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/**
 * Applies a series of faults to one three-machine cluster under load, on the default timing. After
 * each, every resource must be active exactly once and no change may be lost. The cluster must do
 * no more than each fault requires, which for many is nothing.
 */
@TestInstance(Lifecycle.PER_CLASS)
@RunsClusters
@Order(4)
class ClusterFailureTest {
    /** Long enough for the silence timeout and the lease to expire. */
    private static final long BEYOND_LEASE_MS = 3_500;

    @TempDir private static Path directory;

    private ClusterLab lab;
    private ClusterUnderLoad cluster;
    private RestState before;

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
        before = cluster.awaitHealthy();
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

    private void pauseDaemon(LabMachine machine, long pauseMs) throws Exception {
        lab.daemon(machine).signal(Signal.STOP);
        Polling.pause(pauseMs);
        lab.daemon(machine).signal(Signal.CONT);
    }

    private static void pauseMachine(LabMachine machine, long pauseMs) throws Exception {
        machine.signalAll(Signal.STOP);
        Polling.pause(pauseMs);
        machine.signalAll(Signal.CONT);
    }

    /** Moves all resources off a machine, where their stickiness keeps them from returning. */
    private LabMachine emptied(LabMachine machine) throws Exception {
        lab.pcs(machine, "node standby %s --wait=60".formatted(machine.name()));
        lab.pcs(machine, "node unstandby " + machine.name());
        before = cluster.awaitHealthy();
        assertThat(before.resourcesOn(machine.name())).isEmpty();
        return machine;
    }

    @Test
    void idleLeaderPausesRepeatedly_nothingHappensOnItsReturn() throws Exception {
        LabMachine idle = emptied(lab.machine(before.leader()));

        for (int round = 0; round < 2; round++) {
            pauseDaemon(idle, 1_000);
            cluster.assertUndisturbedSince(before);
            pauseMachine(idle, 1_000);
            cluster.assertUndisturbedSince(before);
        }
    }

    @Test
    void idleMachinePausesBeyondItsLease_isFencedOnce() throws Exception {
        LabMachine idle = emptied(cluster.others(cluster.holder()).getFirst());

        idle.signalAll(Signal.STOP);
        cluster.awaitEvacuation(idle);
        idle.signalAll(Signal.CONT);
        cluster.awaitHealthy();
        Polling.pause(BEYOND_LEASE_MS);

        RestState after = cluster.awaitHealthy();
        assertThat(after.fencedSince(before)).containsExactly(idle.name());
        assertThat(after.restartedSince(before)).isEmpty();
    }

    @Test
    void ownersDaemonPauses_nothingHappens() throws Exception {
        pauseDaemon(cluster.holder(), 250);
        cluster.assertUndisturbedSince(before);

        pauseDaemon(cluster.holder(), 10_000);
        cluster.assertUndisturbedSince(before);
    }

    @Test
    void ownersLinkIsSlowAndLossy_nothingHappens() throws Exception {
        // A second network would hide most of the losses.
        lab.unplug(cluster.holder(), 1);
        lab.slow(cluster.holder(), Duration.ofMillis(100));
        lab.dropShare(cluster.holder(), 5);
        Polling.pause(BEYOND_LEASE_MS);

        cluster.assertUndisturbedSince(before);
    }

    @Test
    void daemonIsKilledOrRestarted_itsSuccessorAdoptsTheResources() throws Exception {
        LabMachine parent = lab.machine(before.activation(ClusterUnderLoad.PROCESS).machine());
        LabMachine holder = cluster.holder();

        lab.daemon(holder).kill();
        Polling.pause(BEYOND_LEASE_MS);
        lab.startDaemon(holder);
        cluster.assertUndisturbedSince(before);
        lab.restartDaemon(parent, Signal.USR1);
        cluster.assertUndisturbedSince(before);

        // The new daemon must also supervise what it has adopted.
        cluster.crash(ClusterUnderLoad.PROCESS, before);
        assertThat(cluster.awaitHealthy().restartedSince(before))
                .containsExactly(ClusterUnderLoad.PROCESS);
    }

    @Test
    void maintenanceMode_leavesResourcesAloneWhateverHappensToTheNode() throws Exception {
        LabMachine holder = cluster.holder();
        lab.pcs(holder, "property set maintenance-mode=true");
        try {
            lab.pcs(holder, "cluster stop");
            Polling.pause(BEYOND_LEASE_MS);
            lab.pcs(holder, "cluster start");
            assertThat(cluster.awaitHealthy().restartedSince(before)).isEmpty();

            lab.restartDaemon(holder, Signal.TERM);
            assertThat(cluster.awaitHealthy().restartedSince(before)).isEmpty();

            pauseMachine(holder, BEYOND_LEASE_MS);
            assertThat(cluster.awaitHealthy().restartedSince(before)).isEmpty();
        } finally {
            lab.pcs(cluster.others(holder).getFirst(), "property unset maintenance-mode");
        }
        assertThat(cluster.awaitHealthy().restartedSince(before)).isEmpty();
    }

    @Test
    void unrelatedStartIsPending_takeoverDoesNotWaitForIt() throws Exception {
        LabMachine holder = cluster.holder();
        LabMachine other = cluster.others(holder).getFirst();
        Path gate = lab.shared().resolve("gate");
        lab.pcs(
                other,
                "resource create slow ocf:aplomb:Marker %s start_after=%s op start timeout=600s --disabled"
                        .formatted(cluster.markers().parameter(), gate));
        lab.pcs(other, "constraint location slow prefers " + other.name());
        lab.pcs(other, "resource enable slow");
        try {
            Path log = lab.shared().resolve("markers");
            lab.await("the start is pending", () -> Files.readString(log).contains(" slow start"));

            holder.powerOff();
            cluster.awaitTakeover(holder);

            assertThat(cluster.markers().activeSince(0, "slow")).isEmpty();
        } finally {
            Files.createFile(gate);
        }
        lab.await("the start ends", () -> cluster.markers().activeSince(0, "slow").isPresent());
        lab.pcs(other, "resource delete slow");
        lab.bootAgain(holder);
        cluster.awaitHealthy();
    }
}
