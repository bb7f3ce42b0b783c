package io.aplomb.platform.apply;

import static io.aplomb.platform.apply.FakePlatform.FILE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.aplomb.platform.compile.Desired;
import io.aplomb.storage.backup.JobSpec;
import io.aplomb.testkit.SlowTest;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests changes that fail on a {@link FakeCluster}, and what {@code apply} says about them. */
@Execution(ExecutionMode.CONCURRENT)
class RollbackTest {
    private static final String EVERYTHING =
            FILE.replace("w: 192", "n3: 192.0.2.13, w: 192")
                    + """
    backups: {to: /backups, keep: 3}
    recovery-site: {name: far, machines: {r1: 198.51.100.1}, address: 198.51.100.100, applications: r1, database: r1}
    """;

    private FakePlatform platform;
    private FakeCluster cluster;

    @BeforeEach
    void build(@TempDir Path directory) throws Exception {
        platform = new FakePlatform(directory);
        cluster = platform.cluster;
    }

    @Test
    void newAddress_needsConfirmation_andIsRefusedIfAHostUsesIt() throws Exception {
        String moved = FILE.replace("2.100", "2.101");
        assertThatThrownBy(() -> platform.apply(moved))
                .hasMessageContainingAll("no longer answers at 192.0.2.100", "--confirm address");
        assertThat(cluster.log).isEmpty();

        platform.confirmed.add("address");
        assertThatThrownBy(() -> platform.apply(FILE.replace("192.0.2.100", FakeCluster.ROUTER)))
                .hasMessageContaining(
                        "n1 cannot take the entry address 192.0.2.1, because the host");
        assertThat(cluster.log).isEmpty();

        assertThat(platform.apply(moved)).containsExactly("change the address 192.0.2.101");
        platform.assertConverged(moved);
    }

    @Test
    void addressThatFailsToStart_isUndone_orFailsEachRunUntilTheFormerFileIsApplied()
            throws Exception {
        String before = cluster.configuration();
        String failing = FILE.replace("2.100", "2.101, move: broken");
        platform.confirmed.add("address");
        assertThatThrownBy(() -> platform.apply(failing))
                .hasMessageContainingAll("the move has failed", "have been rolled back");
        assertThat(cluster.configuration()).isEqualTo(before);

        cluster.killedAfter = 0;
        assertThatThrownBy(() -> platform.apply(failing)).isInstanceOf(FakeCluster.Killed.class);
        cluster.killedAfter = -1;
        platform.confirmed.clear();
        assertThatThrownBy(() -> platform.apply(failing))
                .hasMessageContaining("no machine has the entry address");
        platform.apply(FILE);
        assertThat(cluster.configuration()).isEqualTo(before);
    }

    @Test
    void rollbackAfterWhichTheAddressStaysDown_isNotReportedAsDone() throws Exception {
        cluster.afterChange = _ -> cluster.sick.add(Desired.ADDRESS);

        assertThatThrownBy(() -> platform.apply(FILE.replace("./server", "./broken")))
                .hasMessageContainingAll("has not restored", "entry-address is not running")
                .hasMessageNotContaining("rolled back");
    }

    @Test
    void lateFailure_restoresTheSettingsOptionsAndOwners() throws Exception {
        platform.confirmed.add("user:web");
        String next =
                FILE.replace(
                                "postgresql,",
                                "postgresql, settings: {work_mem: 8MB}, options: {max-lag: 3},")
                        .replace("./server", "./broken, user: www");

        assertThatThrownBy(() -> platform.apply(next))
                .hasMessageContaining("have been rolled back");
        assertThat(cluster.data.parameters).isEmpty();
        assertThat(cluster.log)
                .filteredOn(line -> line.startsWith("db set"))
                .last()
                .asString()
                .contains("max-lag=10");
        assertThat(cluster.log)
                .filteredOn(line -> line.startsWith("own"))
                .last()
                .asString()
                .contains("app-web");
        platform.assertConverged(FILE);
    }

    @Test
    void lateFailure_namesTheStepsThatStay() throws Exception {
        String next =
                FILE.replace("w: 192", "n4: 192.0.2.15, w: 192")
                        .replace("postgresql, on: [n1, n2]", "postgresql, on: [n1, n4]")
                        .replace("./server", "./broken");

        assertThatThrownBy(() -> platform.apply(next))
                .hasMessageNotContaining("rolled back")
                .hasMessageEndingWith(
"""
whatever they have done stays:
  admit 192.0.2.15 to the internal ports
  add n4 to the cluster
  add a replica on n4
  remove the database server on n2\
""");
    }

    @Test
    @SlowTest
    void formerFile_afterAKillOrAFailureAtEachKindOfChange_restoresThePlatform() throws Exception {
        String next =
                EVERYTHING
                        .replace("192.0.2.100", "192.0.2.101")
                        .replace("[n1, n2], files", "[n2, n3], user: www, path: /shop, files")
                        .replace(
                                "postgresql, on: [n1, n2]",
                                "postgresql, settings: {work_mem: 8MB}, on: [n1, n3]")
                        .replace("keep: 3", "keep: 5")
                        .replace("database: r1", "database: r1, options: {max-lag: 9}");
        platform.confirmed.addAll(List.of("address", "route:web", "user:web", "backups:keep"));
        cluster.data.peer = "198.51.100.1";
        platform.apply(EVERYTHING);
        Map<String, JobSpec> jobs = Map.copyOf(cluster.data.jobs);
        Map<String, Map<String, String>> files = cluster.files();
        platform.apply(next);
        List<String> changes = List.copyOf(cluster.log);

        // Each kind of change once. The journal's own entries are not changes of the platform.
        Map<String, String> kinds = new LinkedHashMap<>();
        changes.stream()
                .filter(each -> !each.equals("record"))
                .forEach(
                        each ->
                                kinds.putIfAbsent(
                                        each.replaceFirst("^(\\S+( [a-z]+)?).*", "$1"), each));

        platform.apply(EVERYTHING);
        for (String change : kinds.values()) {
            for (boolean killed : List.of(true, false)) {
                cluster.afterChange =
                        made ->
                                cluster.killedAfter =
                                        made.equals(change) ? cluster.log.size() - 1 : -1;
                cluster.refused = killed ? "nothing" : change;
                // An account or a copy is not needed a second time, and so cannot fail.
                assertThat(catchThrowable(() -> platform.apply(next)) instanceof AssertionError)
                        .isFalse();
                cluster.afterChange = _ -> {};
                cluster.killedAfter = -1;
                cluster.refused = "nothing";

                platform.apply(EVERYTHING);
                assertThat(cluster.data.sets.values())
                        .flatMap(each -> each.nodes())
                        .containsOnly("n1", "n2");
                assertThat(cluster.data.parameters).isEmpty();
                assertThat(cluster.data.siteOptions).containsEntry("max-lag", "300");
                assertThat(cluster.data.jobs).isEqualTo(jobs);
                assertThat(cluster.files()).containsAllEntriesOf(files);
                assertThat(cluster.configuration()).doesNotContain("192.0.2.101", "www", "web-n3");
            }
        }
        assertThat(platform.apply(EVERYTHING)).isEmpty();
    }
}
