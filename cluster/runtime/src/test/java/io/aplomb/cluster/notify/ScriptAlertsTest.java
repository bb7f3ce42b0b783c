package io.aplomb.cluster.notify;

import static io.aplomb.cluster.notify.AlertClusterFixture.alert;
import static io.aplomb.cluster.notify.AlertClusterFixture.pairs;
import static io.aplomb.cluster.notify.AlertClusterFixture.recipient;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.linux.ProcessTable;
import io.aplomb.testkit.Executables;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.SlowTest;
import io.aplomb.testkit.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests alerts with real scripts. */
class ScriptAlertsTest {
    private static final Path SAMPLE = Path.of("/usr/share/pacemaker/alerts/alert_file.sh.sample");

    @TempDir Path directory;

    private Path script(String... lines) throws IOException {
        Path script = directory.resolve("alert.sh");
        Files.write(script, List.of("#!/bin/sh", String.join("\n", lines)));
        return executable(script);
    }

    private static Path executable(Path script) throws IOException {
        return Executables.make(script);
    }

    private Path output() {
        return directory.resolve("output");
    }

    @Test
    @SystemTest
    void pacemakersSampleScript_producesTheSameOutput() throws Exception {
        Assumptions.assumeTrue(Files.isReadable(SAMPLE), "it comes with Pacemaker");
        Path script = executable(Files.copy(SAMPLE, directory.resolve("alert_file.sh")));
        try (AlertClusterFixture cluster =
                new AlertClusterFixture(
                        alert(
                                script.toString(),
                                pairs("meta_attributes", "timestamp-format", "T"),
                                recipient("file", output().toString())))) {
            cluster.up("n3");
            cluster.operated("n3", "vip", "start", 0);
            cluster.operated("n3", "vip", "monitor", 7);
            cluster.lost("n3");
            cluster.awaitDelivered("a/file");
        }

        assertThat(output())
                .content()
                .isEqualTo(
                        """
                        T: Node 'n3' is now 'member'
                        T: Resource operation 'start' for 'vip' on 'n3': ok
                        T: Resource operation 'monitor (10000)' for 'vip' on 'n3': not running
                        T: Node 'n3' is now 'lost'
                        """);
    }

    @Test
    void script_runsOnceForEachRecipient_withTheEnvironmentAlone() throws Exception {
        Path script =
                script(
                        "{ echo \"$CRM_alert_recipient $CRM_alert_kind $CRM_alert_node_sequence\"",
                        "  echo \"$# arguments, $colour, $APLOMB_alert_cluster,"
                                + " $APLOMB_alert_status\"",
                        "  env | grep -c '^JAVA_HOME' ; } >> "
                                + output()
                                + ".$CRM_alert_recipient");
        try (AlertClusterFixture cluster =
                new AlertClusterFixture(
                        alert(
                                script.toString(),
                                pairs("instance_attributes", "colour", "blue"),
                                recipient("r1", "first"),
                                recipient(
                                        "r2",
                                        "second",
                                        pairs("instance_attributes", "colour", "red"))))) {
            cluster.up("n3");
            cluster.awaitDelivered("a/r1");
            cluster.awaitDelivered("a/r2");
        }

        assertThat(Path.of(output() + ".first"))
                .content()
                .isEqualTo("first node 1\n0 arguments, blue, shop, notice\n0\n");
        assertThat(Path.of(output() + ".second"))
                .content()
                .isEqualTo("second node 1\n0 arguments, red, shop, notice\n0\n");
    }

    @Test
    @SlowTest
    void script_thatTimesOut_isKilledWithItsDescendants_andTheNextEventIsDelivered()
            throws Exception {
        Path script =
                script(
                        "echo $CRM_alert_desc >> " + output(),
                        "[ $CRM_alert_desc = lost ] || { sleep 600 & echo $! > "
                                + output()
                                + ".pid; wait; }");
        try (AlertClusterFixture cluster =
                new AlertClusterFixture(
                        alert(script.toString(), pairs("meta_attributes", "timeout", "2500ms")))) {
            cluster.up("n3");
            cluster.lost("n3");
            cluster.awaitDelivered("a");
        }

        assertThat(output()).content().isEqualTo("member\nlost\n");
        int pid = Integer.parseInt(Files.readString(Path.of(output() + ".pid")).strip());
        Polling.await(
                "the child exits",
                () -> ProcessTable.running(pid).isEmpty(),
                () -> "process " + pid);
    }

    @Test
    void missingOrFailingScript_doesNotBlockLaterAlerts() throws Exception {
        try (AlertClusterFixture cluster =
                new AlertClusterFixture(alert(directory.resolve("none").toString()))) {
            cluster.up("n3");
            cluster.awaitDelivered("a");
        }
        Path script = script("echo why; exit 3");
        try (AlertClusterFixture cluster = new AlertClusterFixture(alert(script.toString()))) {
            cluster.up("n3");
            cluster.awaitDelivered("a");
        }
    }

    @Test
    void newLeader_doesNotRepeatDeliveredAlerts() throws Exception {
        Path script = script("echo $CRM_alert_desc >> " + output());
        try (AlertClusterFixture cluster = new AlertClusterFixture(alert(script.toString()))) {
            cluster.up("n3");
            cluster.awaitDelivered("a");
            cluster.changeLeader();
            cluster.lost("n3");
            cluster.awaitDelivered("a");
        }

        assertThat(output()).content().isEqualTo("member\nlost\n");
    }

    @Test
    @SlowTest
    void script_groupedByCause_runsOncePerIncident() throws Exception {
        Path script =
                script(
                        "echo \"$APLOMB_alert_status $CRM_alert_kind $CRM_alert_desc\" >> "
                                + output());
        try (AlertClusterFixture cluster =
                new AlertClusterFixture(
                        alert(
                                script.toString(),
                                pairs("meta_attributes", "group-by-cause", "true")))) {
            cluster.up("n3");
            cluster.operated("n3", "vip", "start", 0);
            cluster.awaitDelivered("a");
            cluster.lost("n3");
            cluster.awaitDelivered("a");
            cluster.up("n3");
            cluster.awaitDelivered("a");
        }

        assertThat(output())
                .content()
                .isEqualTo("notice node member\nalarm node lost\nrecovered node recovered\n");
    }

    @Test
    void quorum_lostAndRegained_isSentInOrderByANodeThatDoesNotLead() throws Exception {
        Path script =
                script(
                        "echo \"$CRM_alert_node $CRM_alert_desc $APLOMB_alert_status"
                                + " $APLOMB_alert_incident\" >> \"$CRM_alert_recipient\"");
        try (AlertClusterFixture cluster =
                new AlertClusterFixture(
                        alert(script.toString(), recipient("file", output().toString())))) {
            cluster.quorum(false, 1_795_298_000_000L);
            cluster.quorum(true, 1_795_298_060_000L);

            Polling.await(
                    "both alerts",
                    () -> Files.exists(output()) && Files.readAllLines(output()).size() == 2,
                    () -> "");
        }

        assertThat(Files.readAllLines(output()))
                .containsExactly(
                        "n1 quorum lost alarm 1795298000000",
                        "n1 quorum regained recovered 1795298000000");
    }
}
