package io.aplomb.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.lab.machine.LabMachine;
import io.aplomb.system.Launcher;
import io.aplomb.system.RunsClusters;
import io.aplomb.system.cluster.lab.ClusterLab;
import io.aplomb.system.cluster.lab.ClusterUnderLoad;
import io.aplomb.system.cluster.lab.RestState;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a takeover in a cluster of nine nodes. Its 18 JVMs need the whole of a small machine, so
 * only tests/soak/class runs it.
 */
@RunsClusters
class LargeClusterSoak {
    @TempDir private Path directory;

    private ClusterLab lab(int machines) throws Exception {
        List<String> names = IntStream.rangeClosed(1, machines).mapToObj(n -> "n" + n).toList();
        return ClusterLab.boot(directory, Launcher.built(), names, List.of("192.168.1."));
    }

    @Test
    void nineNodes_loseTheLeaderAndTheOwner_andNothingElse() throws Exception {
        try (ClusterLab lab = lab(9);
                ClusterUnderLoad cluster = ClusterUnderLoad.form(lab)) {
            RestState before = cluster.awaitHealthy();
            LabMachine holder = cluster.holder();
            List<LabMachine> lost =
                    Stream.of(holder, lab.machine(before.leader())).distinct().toList();

            for (LabMachine machine : lost) {
                machine.powerOff();
            }
            cluster.awaitTakeover(holder);
            for (LabMachine machine : lost) {
                lab.bootAgain(machine);
            }

            RestState after = cluster.awaitHealthy();
            List<String> names = lost.stream().map(LabMachine::name).toList();
            assertThat(after.fencedSince(before)).containsExactlyInAnyOrderElementsOf(names);
            assertThat(after.restartedSince(before))
                    .containsExactlyInAnyOrderElementsOf(
                            names.stream()
                                    .flatMap(name -> before.resourcesOn(name).stream())
                                    .toList());
        }
    }
}
