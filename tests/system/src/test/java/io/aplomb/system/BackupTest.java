package io.aplomb.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.lab.machine.LabMachine;
import io.aplomb.system.cluster.AdminSocket;
import io.aplomb.system.cluster.ClusterLab;
import io.aplomb.testkit.RequiredTool;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests backups on one node. {@link BackupSoak} has the databases and the failures of machines. */
@RunsClusters
class BackupTest {
    private static final Duration LIMIT = Duration.ofMinutes(5);

    @Test
    void filesAndTheCluster_areRestored_andOnlyWithAConfirmation(@TempDir Path directory)
            throws Exception {
        Path _ = RequiredTool.path("restic");
        Path _ = RequiredTool.path("rsync");
        try (ClusterLab lab =
                ClusterLab.boot(
                        directory, Launcher.built(), List.of("one"), List.of("192.168.1."))) {
            lab.form("single");
            LabMachine one = lab.machine("one");
            one.runChecked("sh", "-c", "mkdir /srv/files && echo draft >/srv/files/thesis");
            assertThat(backup(one, "destination vault /srv/vault")).contains("is ready");
            assertThat(backup(one, "schedule files one:/srv/files --to vault --every off"))
                    .contains("is verified: 1 file(s)");
            assertThat(backup(one, "schedule state cluster --to vault --every off"))
                    .contains("is verified");

            assertThat(lab.run(one, "doctor").output()).contains("export-key");

            one.runChecked("sh", "-c", "echo mistake >/srv/files/thesis");
            assertThat(backup(one, "restore files")).contains("would replace the live data");
            assertThat(backup(one, "restore files --into one:/srv/files")).contains("is not empty");
            assertThat(one.runChecked("cat", "/srv/files/thesis")).contains("mistake");
            assertThat(backup(one, "restore files --overwrite one:/srv/files"))
                    .contains("is restored");
            assertThat(one.runChecked("cat", "/srv/files/thesis")).contains("draft");

            lab.pcs(one, "resource create later ocf:heartbeat:Dummy --disabled");
            assertThat(backup(one, "restore state --overwrite cluster")).contains("is restored");
            assertThat(lab.pcs(one, "resource config")).doesNotContain("later");
        }
    }

    private static String backup(LabMachine machine, String arguments) throws IOException {
        return AdminSocket.of(machine).within(LIMIT).ask(("backup " + arguments).split(" ")).text();
    }
}
