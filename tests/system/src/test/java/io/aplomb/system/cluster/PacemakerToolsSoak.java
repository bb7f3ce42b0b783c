package io.aplomb.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.lab.machine.LabMachine;
import io.aplomb.lab.machine.ProgramResult;
import io.aplomb.system.Launcher;
import io.aplomb.system.RunsClusters;
import io.aplomb.system.cluster.lab.ClusterLab;
import io.aplomb.system.cluster.lab.ClusterView;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.RequiredTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests tickets and DRBD's fence handlers on real daemons. The handlers are the installed scripts;
 * they read the state of the disks from a file, because the lab has no DRBD module.
 */
@RunsClusters
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PacemakerToolsSoak {
    private static final Path HANDLERS = Path.of("/usr/lib/drbd");
    private static final String CONSTRAINT = "drbd-fence-by-handler-r0-disk-clone";

    @TempDir private static Path directory;
    private ClusterLab lab;
    private LabMachine first;

    @BeforeAll
    void formCluster() throws Exception {
        lab =
                ClusterLab.boot(
                        directory,
                        Launcher.built(),
                        List.of("n1", "n2", "n3"),
                        List.of("192.168.1."));
        lab.form("tools");
        first = lab.machine("n1");
        lab.runOrFail(first, "links", directory.resolve("bin").toString());
    }

    @AfterAll
    void removeLab() throws IOException {
        lab.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {".sh", ".9.sh"})
    void drbdHandlers_placeAndRemoveTheirConstraint(String suffix) throws Exception {
        lab.pcs(
                first,
                "resource create disk ocf:pacemaker:Stateful drbd_resource=r0 promotable --force");

        assertHandlerExits("crm-fence-peer" + suffix, "DUnknown", 4);
        assertThat(lab.pcs(first, "constraint --full")).contains(CONSTRAINT);
        lab.awaitStatus(first, "Promoted: [ n1 ]");
        assertHandlerExits("crm-fence-peer" + suffix, "DUnknown", 4);
        assertHandlerExits("crm-unfence-peer" + suffix, "UpToDate", 0);
        assertThat(lab.pcs(first, "constraint --full")).doesNotContain(CONSTRAINT);

        lab.pcs(lab.machine("n2"), "cluster stop");
        lab.awaitStatus(first, "OFFLINE: [ n2 ]");
        assertHandlerExits("crm-fence-peer" + suffix, "DUnknown", 7);
        assertThat(lab.pcs(first, "constraint --full")).contains(CONSTRAINT);

        lab.pcs(lab.machine("n2"), "cluster start --wait=60");
        lab.pcs(first, "resource delete disk-clone");
    }

    /** Runs a handler on the first node, whose own disk is up to date and whose peer is n2. */
    private void assertHandlerExits(String name, String peerDisk, int expected) throws IOException {
        Path status = directory.resolve("proc-drbd");
        Files.writeString(
                status, " 0: cs:WFConnection ro:Primary/Unknown ds:UpToDate/" + peerDisk + " C\n");
        Path script = directory.resolve(name);
        Files.writeString(
                script,
                Files.readString(RequiredTool.built(HANDLERS.resolve(name)))
                        .replace(" /proc/drbd", " " + status)
                        .replace(
                                "_drbd_set_status_variables_from_events2",
                                "set_states_from_proc_drbd"));
        String nodes =
                name.contains(".9.")
                        ? "DRBD_MY_NODE_ID=0 DRBD_PEER_NODE_ID=1 DRBD_NODE_ID_0=n1 DRBD_NODE_ID_1=n2 UP_TO_DATE_NODES="
                                + (peerDisk.equals("UpToDate") ? "0x3" : "0x1")
                        : "";
        // With -x, the script writes to its standard output instead of the system log.
        String command =
                "PATH=%s/bin:$PATH DRBD_RESOURCE=r0 DRBD_MINOR=0 DRBD_PEER=n2 %s bash -x %s --lock-file NONE";
        ProgramResult result =
                first.run(List.of("sh", "-c", command.formatted(directory, nodes, script)));
        assertThat(result.exitCode()).as("%s", result.output()).isEqualTo(expected);
    }

    @Test
    void ticket_survivesARestartOfAllNodes_andItsLossAppliesEachPolicy() throws Exception {
        lab.pcs(first, "resource create stops ocf:pacemaker:Dummy");
        lab.pcs(first, "resource create freezes ocf:pacemaker:Dummy");
        lab.pcs(first, "resource create demotes ocf:pacemaker:Stateful promotable");
        lab.pcs(first, "resource create fences ocf:pacemaker:Dummy --disabled");
        lab.pcs(first, "constraint location fences prefers n3");
        lab.pcs(first, "constraint ticket add t stops loss-policy=stop");
        lab.pcs(first, "constraint ticket add t freezes loss-policy=freeze");
        lab.pcs(first, "constraint ticket add t Promoted demotes-clone loss-policy=demote");
        lab.pcs(first, "constraint ticket add u fences loss-policy=fence");
        lab.pcs(first, "ticket grant t");
        lab.pcs(first, "cluster stop --all");
        lab.pcs(first, "cluster start --all --wait=60");
        awaitStatus("stops\\s.*Started", "freezes\\s.*Started", "\\* Promoted: ");

        lab.runOrFail(lab.machine("n2"), "crm_ticket", "--ticket", "t", "--revoke", "--force");
        awaitStatus("stops\\s.*Stopped", "freezes\\s.*Started", "Unpromoted: \\[( n\\d){3} ]");
        // As in Pacemaker, the status does not say that the resource is no longer managed.
        lab.pcs(first, "resource disable freezes");
        lab.runOrFail(first, "crm_resource", "--wait");
        assertThat(ClusterLab.status(first)).containsPattern("freezes\\s.*Started.*disabled");
        lab.pcs(first, "resource enable freezes");

        lab.pcs(first, "ticket grant t");
        lab.pcs(first, "ticket grant u");
        lab.pcs(first, "resource enable fences");
        awaitStatus("stops\\s.*Started", "fences\\s.*Started n3");
        lab.pcs(first, "ticket revoke u");
        awaitStatus("fences\\s.*Stopped", "Online: \\[ n1 n2 n3 ]");
        assertThat(ClusterView.of(first).orElseThrow().fencings())
                .extracting(ClusterView.Fencing::target)
                .containsExactly("n3");
    }

    private void awaitStatus(String... patterns) throws Exception {
        Polling.await(
                "the status matches " + List.of(patterns),
                () -> {
                    String status = ClusterLab.status(first);
                    return Stream.of(patterns)
                            .allMatch(each -> Pattern.compile(each).matcher(status).find());
                },
                () -> ClusterLab.status(first));
    }
}
