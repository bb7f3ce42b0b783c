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
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests takeovers in a cluster of two nodes without a witness. */
@RunsClusters
class TwoNodeClusterTest {
    /** Twice the time that a takeover takes where it is allowed. */
    private static final long NO_TAKEOVER_MS = 6_000;

    @TempDir private Path directory;

    private ClusterLab lab() throws Exception {
        List<String> names = List.of("n1", "n2");
        return ClusterLab.boot(directory, Launcher.built(), names, List.of("192.168.1."));
    }

    @Test
    void twoNodes_takeOverOnlyAfterConfirmationOrFencing() throws Exception {
        try (ClusterLab lab = lab();
                ClusterUnderLoad cluster = ClusterUnderLoad.form(lab)) {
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
