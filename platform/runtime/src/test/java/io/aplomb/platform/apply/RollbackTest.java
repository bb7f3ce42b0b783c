package io.aplomb.platform.apply;

import static io.aplomb.platform.apply.FakePlatform.FILE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.aplomb.base.net.InternalPort;
import io.aplomb.platform.compile.BalancerFile;
import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.compile.NetworkPolicy;
import io.aplomb.storage.backup.JobSpec;
import io.aplomb.testkit.SlowTest;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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
    void healthPage_canMove_andReturnsWithAFailedRelease() throws Exception {
        String moved = FILE.replace("./server", "./strict, health: /up");
        platform.apply(moved);
        platform.assertConverged(moved);
        assertThat(cluster.balancerText("n1")).contains("option httpchk", " uri /up ");

        assertThatThrownBy(() -> platform.apply(FILE.replace("./server", "./broken, health: /b")))
                .hasMessageContaining("have been rolled back");
        platform.assertConverged(moved);
    }

    @Test
    void appRollback_returnsToTheFormerHealthPage_alsoAfterAnInterruptedApply() throws Exception {
        String first = FILE.replace("./server", "./strict, health: /a");
        platform.apply(first);
        platform.release("two");
        platform.apply(first.replace("health: /a", "health: /b"));

        new Rollout(cluster, "web", _ -> {}).rollBack(Optional.empty());
        assertThat(cluster.balancerText("n1")).contains(" uri /a ");

        platform.release("three");
        platform.afterLine =
                line -> {
                    if (line.contains("check web-n2")) {
                        throw new IllegalStateException("killed");
                    }
                };
        assertThatThrownBy(() -> platform.apply(first.replace("health: /a", "health: /c")))
                .hasMessageContaining("killed");
        assertThat(new BalancerFile(cluster.balancerText("n1")).lacksHealthPage("web")).isTrue();

        new Rollout(cluster, "web", _ -> {}).rollBack(Optional.empty());
        assertThat(cluster.balancerText("n1")).contains("option httpchk", " uri /a ");
    }

    @Test
    void application_thatFailsOnlyTheChecksOfTheBalancers_failsItsFirstApply(@TempDir Path other) {
        assertThatThrownBy(() -> new FakePlatform(other, FILE.replace("./server", "./slow")))
                .hasMessageContaining("web has started, but its page / fails the checks");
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
    void addressThatFailsToStart_isUndone_alsoByTheRunAfterAKill() throws Exception {
        // A parameter that is restored comes last.
        List<String> before = cluster.configuration().lines().sorted().toList();
        String failing = FILE.replace("2.100", "2.101, move: broken");
        platform.confirmed.add("address");
        assertThatThrownBy(() -> platform.apply(failing))
                .hasMessageContainingAll("the move has failed", "have been rolled back");
        assertThat(cluster.configuration().lines().sorted()).containsExactlyElementsOf(before);

        cluster.killedAfter = 1;
        assertThatThrownBy(() -> platform.apply(failing)).isInstanceOf(FakeCluster.Killed.class);
        cluster.killedAfter = -1;
        platform.confirmed.clear();
        assertThatThrownBy(() -> platform.apply(failing))
                .hasMessageContainingAll("no machine has the entry address", "rolled back");
        assertThat(cluster.configuration().lines().sorted()).containsExactlyElementsOf(before);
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
                .hasMessageContaining(
                        """
                        whatever they have done stays:
                          admit 192.0.2.15 to the internal ports
                          add n4 to the cluster
                          add a replica on n4
                          remove the database server on n2
                        The platform differs from the former file, whose plan is:
                          add a replica on n2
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
                .forEach(each ->
                        kinds.putIfAbsent(each.replaceFirst("^(\\S+( [a-z]+)?).*", "$1"), each));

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

    @Test
    void firewall_needsAConfirmationToTurnOff_andIsOnAfterTheRollback() throws Exception {
        NetworkPolicy before = cluster.network.policy().orElseThrow();
        String next =
                FILE.replace("postgresql,", "postgresql, settings: {work_mem: 8MB},")
                                .replace("./server", "./broken")
                        + "network: {firewall: false}";

        assertThatThrownBy(() -> platform.apply(next)).hasMessageContaining("--confirm firewall");
        platform.confirmed.add("firewall");
        assertThatThrownBy(() -> platform.apply(next)).hasMessageContaining("rolled back");

        assertThat(cluster.network.policy()).contains(before);
        platform.assertConverged(FILE);
    }

    @Test
    void rollbackThatStops_stillTurnsTheFirewallOn() {
        platform.confirmed.add("firewall");
        cluster.afterChange = _ -> cluster.sick.add("web-n1-8080");

        assertThatThrownBy(() ->
                        platform.apply(
                                FILE.replace("./server", "./other") + "network: {firewall: false}"))
                .hasMessageContaining("The rollback has stopped");

        assertThat(cluster.network.policy().orElseThrow().firewall()).isTrue();
    }

    @Test
    void rollback_keepsANewEncryption_andTheClosedPortOfANewServer_butNoNewClient() {
        String next =
                FILE.replace("./server", "./broken")
                        + "valkey: {on: [n1, n2], ports: {web: 7000}}\nnetwork: {encrypt: true, allow: {database: 10.0.0.2}}";

        assertThatThrownBy(() -> platform.apply(next))
                .hasMessageContainingAll(
                        "is partial", "whose plan is", "remove the WireGuard tunnel");

        NetworkPolicy policy = cluster.network.policy().orElseThrow();
        assertThat(policy.encryption()).isEqualTo(NetworkPolicy.Encryption.ON);
        assertThat(policy.portsOf("n1")).contains(InternalPort.tcp(7000), InternalPort.tcp(5432));
    }

    @Test
    void inverseWithoutAnEffect_isFoundByThePlanOfTheFormerFile() {
        platform.afterLine =
                line -> {
                    if (line.startsWith("[rollback]")) {
                        Objects.requireNonNull(cluster.files.get("n2"))
                                .merge(Desired.HAPROXY, "# changed\n", String::concat);
                    }
                };

        assertThatThrownBy(() -> platform.apply(FILE.replace("./server", "./broken")))
                .hasMessageNotContaining("rolled back")
                .hasMessageEndingWith("whose plan is:\n  update haproxy.cfg on n2");
    }

    @SlowTest
    @Test
    void faultyVersion_killedAtAnyChange_isRefusedByTheRepetition() throws Exception {
        String faulty = FILE.replace("./server", "./faulty");
        String before = cluster.configuration();
        assertThatThrownBy(() -> platform.apply(faulty)).hasMessageContaining("rolled back");

        for (int change = cluster.log.size() - 1; change >= 0; change--) {
            cluster.killedAfter = change;
            assertThatThrownBy(() -> platform.apply(faulty)).isInstanceOf(FakeCluster.Killed.class);
            cluster.killedAfter = -1;

            assertThatThrownBy(() -> platform.apply(faulty))
                    .hasMessageContainingAll("the new version has failed", "rolled back");
            assertThat(cluster.configuration()).isEqualTo(before);
        }
    }

    @Test
    void correctedFileThatFailsToo_returnsToTheVersionBeforeTheKilledRun() throws Exception {
        cluster.afterChange =
                change ->
                        cluster.killedAfter =
                                change.contains("cib-push") ? cluster.log.size() - 1 : -1;
        assertThatThrownBy(() -> platform.apply(FILE.replace("./server", "./broken")))
                .isInstanceOf(FakeCluster.Killed.class);
        cluster.afterChange = _ -> {};
        cluster.killedAfter = -1;

        assertThatThrownBy(() -> platform.apply(FILE.replace("./server", "./broken --again")))
                .hasMessageContaining("rolled back");

        platform.assertConverged(FILE);
    }

    @Test
    void newVersionThatIsEjected_failsItsComparison() {
        cluster.ejected.add("n1-8080");

        assertThatThrownBy(() -> platform.apply(FILE.replace("./server", "./other")))
                .hasMessageContainingAll("has ejected it: 5 failures", "rolled back");
    }

    /** With the second command, the cluster restarts the program without a pause. */
    @ParameterizedTest
    @ValueSource(strings = {"./crashing", "./crashing-again"})
    void commandThatExitsAtOnce_failsAfterThreeAttempts(String command) throws Exception {
        cluster.pauseMs = 1_000;
        cluster.requestMs = 0;
        long startMs = cluster.nowMs();

        assertThatThrownBy(() -> platform.apply(FILE.replace("./server", command)))
                .hasMessageContainingAll("failed at once, 3 times", "status 2", "rolled back");

        assertThat(cluster.nowMs() - startMs).isLessThan(10_000);
        platform.assertConverged(FILE);
    }

    @Test
    void longWaitAndForcedKill_areReported_andNothingElse() throws Exception {
        cluster.requestMs = 0;
        platform.apply(FILE.replace("./server", "./other"));
        assertThat(cluster.reported).isEmpty();

        cluster.requestMs = 15_000;
        cluster.unstoppable.add("web-n2-8080");
        platform.apply(FILE);

        assertThat(cluster.reported)
                .containsExactly(
                        "waiting, because for the balancer on n1, web-n1-8080 still has requests",
                        "waiting, because for the balancer on n1, web-n2-8080 still has requests",
                        "Warning: web-n2-8080 did not end within its stop-timeout, and was killed");
    }
}
