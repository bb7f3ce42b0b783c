package io.aplomb.platform.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.platform.compile.Instance;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InstancesTest {
    private FakePlatform platform;
    private FakeCluster cluster;
    private Instances instances;
    private Instance first;

    /** Makes n2 unreachable once the first instance has been drained there. */
    @BeforeEach
    void build(@TempDir Path directory) throws Exception {
        platform = new FakePlatform(directory);
        cluster = platform.cluster;
        instances = new Instances(cluster, _ -> {});
        first = Instance.all(new Observer(cluster).cib()).getFirst();
        cluster.afterChange =
                change -> {
                    if (change.contains("resource restart")) {
                        cluster.silent.add("n2");
                    }
                };
    }

    @Test
    void balancer_thatDoesNotAnswerForAWhile_getsTheInstanceBack() throws Exception {
        cluster.afterPause = cluster.silent::clear;

        instances.restart(first);

        assertThat(cluster.serversInMaintenance()).isEmpty();
        assertThat(cluster.journal.pendingInstances()).isEmpty();
    }

    @Test
    void balancer_thatAnswersTooLate_getsTheInstanceFromTheNextRun() throws Exception {
        assertThatThrownBy(() -> instances.restart(first))
                .hasMessageContaining("the balancer on n2 does not answer");
        instances.resume(first);
        assertThat(cluster.serversInMaintenance()).hasSize(1);

        cluster.silent.clear();
        cluster.afterChange = _ -> {};
        platform.apply(FakePlatform.FILE);
        platform.assertConverged(FakePlatform.FILE);
    }

    @Test
    void interruptedRestart_isFinishedByARestart() throws Exception {
        cluster.afterChange = _ -> {};
        instances.drain(first);

        platform.apply(FakePlatform.FILE);

        assertThat(cluster.log).containsOnlyOnce("resource restart " + first.id());
        platform.assertConverged(FakePlatform.FILE);
    }
}
