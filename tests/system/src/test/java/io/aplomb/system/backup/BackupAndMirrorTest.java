package io.aplomb.system.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.lab.machine.LabMachine;
import io.aplomb.system.Launcher;
import io.aplomb.system.RunsClusters;
import io.aplomb.system.cluster.lab.AdminSocket;
import io.aplomb.system.cluster.lab.ClusterLab;
import io.aplomb.system.cluster.lab.ConsoleSession;
import io.aplomb.testkit.RequiredTool;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the two ways to copy files: backups on one node, and then mirrors, with two more. {@link
 * BackupSoak} has the databases and the failures of machines.
 */
@TestInstance(Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@RunsClusters
class BackupAndMirrorTest {
    private static final Duration LIMIT = Duration.ofMinutes(5);

    /** restic holds an exclusive lock while it reads a new password. A cleaning may delay it. */
    private static final String LEAVE_A_LOCK =
            """
            RESTIC_PASSWORD=$(printf %s "$1" | jq -r .password); export RESTIC_PASSWORD
            mkfifo /run/password
            for _ in $(seq 10); do
              restic --no-cache -r /srv/vault key passwd --new-password-file /run/password &
              timeout 10 sh -c 'exec 3>/run/password; kill -9 $0' $! && exit
            done
            exit 1
            """;

    private ClusterLab lab;
    private LabMachine one;

    @BeforeAll
    void form(@TempDir Path directory) throws Exception {
        RequiredTool.path("restic");
        RequiredTool.path("rsync");
        RequiredTool.path("jq");
        lab =
                ClusterLab.boot(
                        directory,
                        Launcher.built(),
                        List.of("master", "slave", "third"),
                        List.of("192.168.1."));
        one = lab.machine("master");
        lab.startDaemons(lab.machines());
        lab.form("files", List.of(one));
    }

    @AfterAll
    void end() throws Exception {
        if (lab != null) {
            lab.close();
        }
    }

    @Test
    @Order(1)
    void filesAndTheCluster_areRestored_andOnlyWithAConfirmation() throws Exception {
        one.runChecked("sh", "-c", "mkdir /srv/files && echo draft >/srv/files/thesis");
        assertThat(backup(one, "add-destination vault /srv/vault")).contains("is ready");
        assertThat(backup(one, "create files master:/srv/files --to vault --every off"))
                .contains("is verified: 1 file(s)");
        assertThat(backup(one, "create state cluster --to vault --every off"))
                .contains("is verified");

        assertThat(lab.run(one, "doctor").output()).contains("export-key");

        one.runChecked("sh", "-c", "echo mistake >/srv/files/thesis");
        assertThat(backup(one, "restore files")).contains("would replace the live data");
        assertThat(backup(one, "restore files --into master:/srv/files")).contains("is not empty");
        assertThat(one.runChecked("cat", "/srv/files/thesis")).contains("mistake");
        assertThat(backup(one, "restore files --confirm master:/srv/files"))
                .contains("is restored", "from the backup that began at 20");
        assertThat(one.runChecked("cat", "/srv/files/thesis")).contains("draft");

        refuseToChangeTheKey(one);
        repairDamage(one);
        removeAnAbandonedLock(one);

        lab.pcs(one, "resource create later ocf:heartbeat:Dummy --disabled");
        assertThat(backup(one, "restore state --confirm cluster")).contains("is restored");
        assertThat(lab.pcs(one, "resource config")).doesNotContain("later");
    }

    @Test
    @Order(2)
    void mirrorGuide_worksAsDocumented() throws Exception {
        for (LabMachine added : lab.machines().subList(1, 3)) {
            lab.pcs(
                    one,
                    "cluster node add %s --start --enable addr=%s"
                            .formatted(added.name(), added.address()));
        }
        lab.awaitStatus(one, "Online: [ master slave third ]");
        ConsoleSession.run(lab, "docs/guides/mirrors.md");
    }

    private static void refuseToChangeTheKey(LabMachine one) throws IOException {
        AdminSocket admin = AdminSocket.of(one);
        assertThat(admin.runWithInput("other", "secret", "set", "backup-vault-key").text())
                .contains("is the key of the backup destination vault");
        assertThat(admin.ask("secret", "remove", "backup-vault-key").text())
                .contains("is used by the backup destination vault");
    }

    /**
     * The damaged pack has a file that the source still has, and one that only an old backup has.
     */
    private static void repairDamage(LabMachine one) throws IOException {
        one.runChecked(
                "sh",
                "-c",
                "for name in kept gone; do head -c 100k /dev/urandom >/srv/files/$name; done");
        assertThat(backup(one, "run files")).contains("is verified: 3 file(s)");
        one.runChecked(
                "sh",
                "-c",
                "rm /srv/files/gone; dd if=/dev/zero of=$(ls -S /srv/vault/data/*/* | head -n 1) bs=1k seek=50 count=100 conv=notrunc");
        assertThat(backup(one, "run files")).contains("is verified: 2 file(s)");
        assertThat(backup(one, "list files").lines().skip(1))
                .satisfiesExactly(
                        line -> assertThat(line).contains("verified"),
                        line -> assertThat(line).contains("failed: it depends on damaged data"),
                        line -> assertThat(line).contains("verified"));
    }

    /** No cleaning is due, because the cluster knows nothing of the process that has died. */
    private static void removeAnAbandonedLock(LabMachine one) throws IOException {
        String key = AdminSocket.of(one).ask("backup", "export-key", "vault").output();
        one.runChecked("sh", "-c", LEAVE_A_LOCK, "sh", key);
        assertThat(backup(one, "run files")).contains("is verified");
    }

    private static String backup(LabMachine machine, String arguments) throws IOException {
        return AdminSocket.of(machine).within(LIMIT).ask(("backup " + arguments).split(" ")).text();
    }
}
