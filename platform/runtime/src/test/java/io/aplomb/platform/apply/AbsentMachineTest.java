package io.aplomb.platform.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.platform.plan.Backlog;
import io.aplomb.platform.plan.Health;
import io.aplomb.platform.plan.RunValue;
import io.aplomb.testkit.Seeds;
import io.aplomb.testkit.SlowTest;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests changes while a machine of a {@link FakeCluster} is offline, and its return. */
@Execution(ExecutionMode.CONCURRENT)
class AbsentMachineTest {
    private static final String FILE =
            FakePlatform.FILE.replace(
                            "web: {on: [n1, n2]",
                            "web: {on: [n2, n1], build: make, release: ./migrate, workers: {mail: ./mail}")
                    + "backups: {to: /backups}\n";

    private FakePlatform platform;
    private FakeCluster cluster;

    @BeforeEach
    void build(@TempDir Path directory) throws Exception {
        platform = new FakePlatform(directory, FILE);
        cluster = platform.cluster;
    }

    private void loseServer() {
        cluster.offline.add("n2");
        cluster.allowsOutages = true; // the balancers hold the requests for the last instance
    }

    private void catchUp() throws Exception {
        new CatchUp(cluster, "n2")
                .run((_, artifact) ->
                        cluster.change(
                                "fetch", () -> cluster.releases.add("n2 " + artifact.digest())));
    }

    private boolean runs(String id) {
        return Health.location(cluster.snapshot(), id).isPresent();
    }

    @Test
    void witnessDown_releaseIsDeployed_andASecondRunChangesNothing() throws Exception {
        cluster.offline.add("w");
        platform.release("two");

        assertThat(platform.apply(FILE))
                .contains(
                        "drain, update and check web-n1-8080",
                        "drain, update and check web-n2-8080");

        assertThat(platform.apply(FILE)).isEmpty();
        assertThat(cluster.local().read(RunValue.BACKLOG)).isEqualTo(Backlog.NONE);
    }

    @Test
    void serverDown_runsNothingAfterItsReturn_untilItHasTheRelease() throws Exception {
        loseServer();
        platform.release("two");
        assertThat(platform.apply(FILE)).contains("run the release command of web on n1");
        platform.release("three");
        platform.apply(FILE);
        assertThat(platform.apply(FILE)).isEmpty();

        cluster.offline.clear();
        cluster.allowsOutages = false;
        assertThat(runs("web-n2-8080")).isFalse();
        catchUp();

        assertThat(runs("web-n2-8080")).isTrue();
        platform.assertConverged(FILE);
        // It also has the release in between.
        new Rollout(cluster, "web", _ -> {}).rollBack(Optional.empty());
    }

    @Test
    void catchUp_killedAfterAnyChange_isFinishedByTheNext() throws Exception {
        for (int change : Seeds.sample(5)) {
            loseServer();
            platform.release("version " + change);
            platform.apply(FILE);
            cluster.offline.clear();
            cluster.log.clear();
            cluster.killedAfter = change;
            assertThatThrownBy(this::catchUp).isInstanceOf(FakeCluster.Killed.class);
            cluster.killedAfter = -1;

            catchUp();

            platform.assertConverged(FILE);
        }
    }

    @Test
    void releaseThatNoOtherMachineHas_keepsTheServerOut_untilApplyCopiesIt() throws Exception {
        loseServer();
        platform.release("two");
        platform.apply(FILE);
        cluster.offline.clear();
        cluster.releases.removeIf(each -> each.startsWith("n1 "));

        assertThatThrownBy(this::catchUp).hasMessageContaining("run: aplomb apply");
        assertThat(runs("web-n2-8080")).isFalse();

        platform.apply(FILE);
        platform.assertConverged(FILE);
    }

    @Test
    void serverDown_failedReleaseIsRolledBack_andIsNotBuiltAfterTheReturn() throws Exception {
        loseServer();
        platform.release("two");
        assertThatThrownBy(() -> platform.apply(FILE.replace("make", "exit 3")))
                .hasMessageContaining("rolled back");
        assertThatThrownBy(() -> platform.apply(FILE.replace("./server", "./broken")))
                .hasMessageNotContaining("whose plan is");

        cluster.offline.clear();
        cluster.log.clear();
        catchUp();

        assertThat(cluster.log).doesNotContain("fetch", "run web.build");
        platform.release("");
        platform.assertConverged(FILE);
    }

    @Test
    void serverDown_restartAndBalancerChange_goAhead() throws Exception {
        loseServer();

        new Rollout(cluster, "web", _ -> {}).restart();
        assertThat(cluster.log)
                .contains("resource restart web-n1-8080")
                .doesNotContain("resource restart web-n2-8080");

        assertThat(platform.apply(FILE.replace("build:", "deny: /config, build:")))
                .contains("update haproxy.cfg on n2, n1");
    }

    @SlowTest
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "postgresql,|postgresql, settings: {work_mem: 8MB},|change the settings of the database",
                "witness: w|witness: w\\nnetwork: {encrypt: true}|connect the machines with WireGuard",
                "w: 192|n3: 192.0.2.13, w: 192|admit 192.0.2.13",
                "[n2, n1]|[n2], port: 9000|run the release command of web on n2"
            })
    void changeThatNeedsTheServer_isRefused(String part, String replacement, String step) {
        loseServer();

        assertThatThrownBy(() -> platform.apply(FILE.replace(part, replacement.translateEscapes())))
                .hasMessageContaining("n2 is unreachable, and is needed to " + step);
        assertThat(cluster.log).isEmpty();
    }
}
