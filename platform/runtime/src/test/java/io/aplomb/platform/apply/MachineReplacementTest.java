package io.aplomb.platform.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.testkit.Seeds;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

@Execution(ExecutionMode.CONCURRENT)
class MachineReplacementTest {
    private static final String FILE = FakePlatform.FILE;
    private static final String MOVED = FILE.replace("192.0.2.12", "192.0.2.22");
    private static final String RENAMED = MOVED.replace("n2", "n3");

    @TempDir private Path directory;
    private FakePlatform platform;
    private FakeCluster cluster;

    @BeforeEach
    void build() throws Exception {
        platform = new FakePlatform(directory);
        cluster = platform.cluster;
    }

    @Test
    void lostMachine_isRemovedBeforeItsSuccessorJoins_whichGetsEverything() throws Exception {
        cluster.offline.add("n2");

        assertThat(platform.apply(FILE, "n2"))
                .containsExactly(
                        "check that the shared files are complete without n2",
                        "remove the database server on n2",
                        "stop and remove web-n2-8080",
                        "change the address 192.0.2.100, so that it stays off n2",
                        "remove n2 from the cluster",
                        "add n2 to the cluster",
                        "replace the cluster's keys",
                        "create the account app-web (63388) on n2",
                        "give n2:/srv/aplomb/access-log to the account aplomb",
                        "copy web to n2",
                        "add a replica on n2",
                        "wait for the database's replicas",
                        "restore the shared files on n2",
                        "install haproxy.cfg on n2",
                        "start web-n2-8080",
                        "update haproxy.cfg on n2",
                        "change the address 192.0.2.100");
        assertThat(cluster.possibleHolders()).containsExactly("n1", "n2");
        assertThat(platform.printed.subList(0, 18))
                .as("the plan")
                .anyMatch(line -> line.endsWith("change the address 192.0.2.100"))
                .noneMatch(line -> line.startsWith("["));
        platform.assertConverged(FILE);
    }

    static Stream<Arguments> changes() {
        return Stream.of(
                Arguments.of("n2", FILE, List.of("n2")),
                Arguments.of("n2", MOVED, List.of("n2")),
                Arguments.of("w", FILE, List.of("w")),
                Arguments.of("n2", RENAMED, List.of()),
                Arguments.of("", RENAMED, List.of()));
    }

    @ParameterizedTest
    @MethodSource("changes")
    void change_killedAfterAnyChange_isFinishedByTheNextRun(
            String dead, String yaml, List<String> replaced) throws Exception {
        String[] names = replaced.toArray(String[]::new);
        int changes = killAndFinish(-1, dead, yaml, names);
        assertThat(changes).isGreaterThan(8);
        for (int kill : Seeds.sample(changes)) {
            killAndFinish(kill, dead, yaml, names);
        }
    }

    /** Returns the number of changes in the log. If {@code kill} is -1, no run is killed. */
    private int killAndFinish(int kill, String dead, String yaml, String[] names) throws Exception {
        build();
        platform.confirmed.add("machine:n2");
        Optional.of(dead).filter(name -> !name.isEmpty()).ifPresent(cluster.offline::add);
        cluster.killedAfter = kill;
        if (kill >= 0) {
            assertThatThrownBy(() -> platform.apply(yaml, names))
                    .isInstanceOf(FakeCluster.Killed.class);
            cluster.killedAfter = -1;
            assertThat(cluster.possibleHolders())
                    .as("the machines that may get the address after: %s", cluster.log)
                    .allMatch(each -> cluster.balancerText(each).contains("frontend entry"));
        }
        platform.apply(yaml, names);
        int changes = cluster.log.size();

        platform.assertConverged(yaml);
        assertThat(cluster.members())
                .hasSize(3)
                .containsExactlyInAnyOrderElementsOf(cluster.data.fileServers);
        return changes;
    }

    @Test
    void liveMachine_leavesOnlyByName_andAfterItsSuccessorServes() throws Exception {
        assertThatThrownBy(() -> platform.apply(RENAMED))
                .hasMessageContaining("--confirm machine:n2");
        assertThat(cluster.log).isEmpty();

        platform.confirmed.add("machine:n2");
        assertThat(platform.apply(RENAMED))
                .containsSubsequence(
                        "add a replica on n3",
                        "remove the database server on n2",
                        "move the shared files from n2 to n3",
                        "start web-n3-8080",
                        "stop and remove web-n2-8080")
                .endsWith(
                        "remove n2 from the cluster",
                        "replace the cluster's keys",
                        "remove the former ports and hosts from the firewall");
    }

    @Test
    void machineWithTheOnlyGoodFiles_isNotRemoved() throws Exception {
        cluster.offline.add("n2");
        cluster.data.onlyCopies.add("n2");

        assertThatThrownBy(() -> platform.apply(FILE, "n2"))
                .hasMessageContaining("n2 may have the only good copy");
        assertThat(cluster.log).isEmpty();
    }

    @Test
    void lostPrimaryWithoutASuccessor_isNotRemoved() throws Exception {
        cluster.self = "n2";
        cluster.offline.add("n1");

        assertThatThrownBy(() -> platform.apply(FILE, "n1"))
                .hasMessageContaining(
                        "the database has no primary, so n1 may have the only good copy");
        assertThat(cluster.log).isEmpty();
    }

    @Test
    void offlineMachine_isNeverReplacedUnasked() {
        cluster.offline.add("n2");

        assertThatThrownBy(() -> platform.apply(MOVED.replace("./server", "./other")))
                .hasMessageContaining("aplomb machine replace n2");
        assertThatThrownBy(() -> platform.apply(FILE, "n22"))
                .hasMessageContainingAll("no machine 'n22'", "'n2'");
        assertThat(cluster.log).isEmpty();
    }

    @Test
    void onlineMachine_keepsItsMembership_andGetsOnlyItsLostDisk() throws Exception {
        cluster.data.emptyBricks.add("n2");
        assertThat(platform.apply(FILE)).isEmpty();
        assertThat(platform.printed).anyMatch(line -> line.endsWith("aplomb machine replace n2"));

        assertThat(platform.apply(FILE, "n2"))
                .containsExactly(
                        "wait for the database's replicas", "restore the shared files on n2");
        platform.assertConverged(FILE);
    }

    @Test
    void settings_areAppliedOnce_andResetWhenTheyAreDeleted() throws Exception {
        String tuned = FILE.replace("postgresql,", "postgresql, settings: {max_connections: 200},");

        assertThat(platform.apply(tuned)).hasSize(1);
        assertThat(cluster.data.parameters).isEqualTo(Map.of("max_connections", "200"));
        platform.assertConverged(tuned);

        platform.apply(FILE);
        assertThat(cluster.data.parameters).isEmpty();
        platform.assertConverged(FILE);
        assertThatThrownBy(() -> platform.apply(tuned.replace("max_connections", "fsync")))
                .hasMessageContainingAll("platform.yaml:7:", "fsync cannot be set");
    }
}
