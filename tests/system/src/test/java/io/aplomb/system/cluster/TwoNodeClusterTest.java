package io.aplomb.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.lab.machine.LabMachine;
import io.aplomb.lab.machine.Signal;
import io.aplomb.system.Launcher;
import io.aplomb.system.RunsClusters;
import io.aplomb.system.cluster.lab.ClusterLab;
import io.aplomb.system.cluster.lab.ClusterUnderLoad;
import io.aplomb.system.cluster.lab.MarkerLog;
import io.aplomb.system.cluster.lab.RestState;
import io.aplomb.testkit.Polling;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Tests takeovers in a cluster of two nodes without a witness. */
@TestInstance(Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@RunsClusters
class TwoNodeClusterTest {
    /** Twice the time that a takeover takes where it is allowed. */
    private static final long NO_TAKEOVER_MS = 6_000;

    @TempDir private static Path directory;

    private ClusterLab lab;

    @BeforeAll
    void form() throws Exception {
        lab =
                ClusterLab.boot(
                        directory, Launcher.built(), List.of("n1", "n2"), List.of("192.168.1."));
        lab.form("pair");
    }

    @AfterAll
    void end() throws Exception {
        if (lab != null) {
            lab.close();
        }
    }

    /** Each machine ran alone while the other was off. The second one's changes win. */
    @Test
    @Order(1)
    void bothRanAlone_theFirstRunsNothingUntilTheyReconnect_andYields() throws Exception {
        LabMachine n1 = lab.machine("n1");
        LabMachine n2 = lab.machine("n2");
        MarkerLog log = new MarkerLog(Files.createFile(lab.shared().resolve("alone")));
        lab.pcs(n1, "cluster disable --all");
        lab.pcs(n1, "property set stonith-enabled=false");
        lab.pcs(n1, "resource create m ocf:aplomb:Marker " + log.parameter());
        n1.powerOff();
        lab.awaitStatus(n2, "No quorum: 1 of 2 voters");
        lab.pcs(n2, "quorum unblock --force");
        awaitMarker(lab, log, n2);
        n2.powerOff();
        lab.bootAgain(n1);
        lab.awaitDaemon(n1);
        lab.pcs(n1, "cluster start");
        lab.awaitStatus(n1, "No quorum: 1 of 2 voters");
        assertThat(lab.run(n1, "cluster", "start").output())
                .contains("n1 is already started, but has no quorum");
        assertThat(lab.run(n1, "cluster", "start", "n2").output())
                .contains("check that the machine runs");
        assertThat(lab.run(n1, "quorum", "unblock").exitCode()).isEqualTo(1);
        lab.pcs(n1, "quorum unblock --force");
        awaitMarker(lab, log, n1);
        lab.pcs(n1, "resource create later ocf:pacemaker:Dummy");

        lab.bootAgain(n2);
        lab.isolate(n2);
        lab.awaitDaemon(n2);
        lab.pcs(n2, "cluster start");
        lab.awaitStatus(n2, "n1 may have continued on its own since");
        lab.awaitStatus(n2, "aplomb stonith confirm n1");
        lab.heal();
        lab.awaitStatus(n2, "Online: [ n1 n2 ]");
        assertThat(lab.pcs(n2, "resource config")).contains("later");
        assertThat(log.violations("m")).as(lab.logs()).isEmpty();

        for (String command :
                List.of(
                        "resource delete m",
                        "resource delete later",
                        "property unset stonith-enabled")) {
            lab.pcs(n2, command);
        }
    }

    private static void awaitMarker(ClusterLab lab, MarkerLog log, LabMachine on) throws Exception {
        int logPosition = log.length();
        lab.await(
                "m is active on " + on.name(),
                () -> log.activeSince(logPosition, "m").equals(Optional.of(on.name())));
    }

    @Test
    @Order(2)
    void twoNodes_takeOverOnlyAfterConfirmationOrFencing() throws Exception {
        lab.pcs(lab.machine("n1"), "cluster enable --all");
        try (ClusterUnderLoad cluster = ClusterUnderLoad.load(lab, lab.machines())) {
            partitionAndRestart_changeNothing(cluster);
            powerLoss_waitsForConfirmation(cluster);
            hang_isFencedOnce(cluster);
        }
    }

    private static void partitionAndRestart_changeNothing(ClusterUnderLoad cluster)
            throws Exception {
        RestState before = cluster.awaitHealthy();
        cluster.lab().isolate(cluster.holder());
        Polling.pause(NO_TAKEOVER_MS);
        cluster.lab().heal();
        cluster.assertUndisturbedSince(before);

        cluster.lab().restartDaemon(cluster.holder(), Signal.KILL);
        cluster.assertUndisturbedSince(before);
    }

    private static void powerLoss_waitsForConfirmation(ClusterUnderLoad cluster) throws Exception {
        LabMachine holder = cluster.holder();
        LabMachine other = cluster.others(holder).getFirst();

        holder.powerOff();
        Polling.pause(NO_TAKEOVER_MS);
        assertThat(other.holds(ClusterUnderLoad.ADDRESS)).isFalse();

        cluster.lab().pcs(other, "stonith confirm %s --force".formatted(holder.name()));
        cluster.awaitTakeover(holder);
        cluster.lab().bootAgain(holder);
        cluster.awaitHealthy();
    }

    private static void hang_isFencedOnce(ClusterUnderLoad cluster) throws Exception {
        ClusterLab lab = cluster.lab();
        LabMachine holder = cluster.holder();
        lab.pcs(holder, "stonith create power fence_lab ip=192.168.1.200 pcmk_host_list=n1,n2");
        cluster.awaitHealthy();

        holder.signalAll(Signal.STOP);
        cluster.awaitTakeover(holder);
        cluster.awaitHealthy();

        assertThat(lab.powerCommands()).containsExactly("reboot " + holder.name());
    }
}
