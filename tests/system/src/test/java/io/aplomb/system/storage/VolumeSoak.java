package io.aplomb.system.storage;

import static io.aplomb.system.storage.VolumeLab.CREATE;
import static io.aplomb.system.storage.VolumeLab.DISK;
import static io.aplomb.system.storage.VolumeLab.MOUNT;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.api.platform.VolumeStatus.CopyState;
import io.aplomb.api.platform.VolumeStatus.VolumeState;
import io.aplomb.lab.machine.LabMachine;
import io.aplomb.system.Launcher;
import io.aplomb.system.RunsClusters;
import io.aplomb.system.cluster.lab.AdminSocket;
import io.aplomb.system.cluster.lab.ClusterLab;
import io.aplomb.testkit.ProjectDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests what goes wrong with GlusterFS volumes, on one cluster and while files are written. The
 * build does not run it; see tests/soak/README.md.
 */
@RunsClusters
@TestInstance(Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.MethodName.class)
class VolumeSoak {
    private static final String GLUSTER = "gluster --mode=script ";

    private VolumeLab lab;

    @BeforeAll
    void create(@TempDir Path directory) throws Exception {
        lab = VolumeLab.boot(directory, Launcher.built());
        lab.volume(CREATE);
        lab.startWriters();
        lab.awaitHealthy();
    }

    @AfterEach
    void losesNoFile() throws Exception {
        lab.awaitHealthy();
    }

    @AfterAll
    void close() throws IOException {
        lab.close();
    }

    /**
     * Makes one machine's connections to another's brick fail at once. The cluster is unaffected.
     */
    private void cut(String from, String to, String volume) throws IOException {
        lab.sh(
                from,
                "nft 'add table ip cut; add chain ip cut out { type filter hook output priority 0; }; add rule ip cut out ip daddr %s tcp dport %s reject with tcp reset'"
                        .formatted(lab.cluster().machine(to).address(), lab.brickPort(to, volume)));
    }

    private void reconnect(String machine) throws IOException {
        lab.sh(machine, "nft delete table ip cut");
    }

    private void awaitSuccess(String machine, String script) throws Exception {
        lab.await(script, () -> lab.trySh(machine, script).exitCode() == 0);
    }

    /** The volume of the thesis, made by its commands. */
    @Test
    void scenario1_twoCopiesWithoutThirdVote_areDiagnosedResolvedAndRepaired() throws Exception {
        lab.sh(
                "fs1",
                GLUSTER
                        + "volume create glustervol1 replica 2 transport tcp fs1:/srv/disk/brick fs2:/srv/disk/brick; "
                        + GLUSTER
                        + "volume start glustervol1");
        for (String machine : List.of("fs1", "fs2")) {
            lab.sh(machine, "mkdir /srv/old; mount -t glusterfs fs1:/glustervol1 /srv/old");
        }
        lab.sh(
                "fs1",
                "echo 'fs1:/glustervol1 /srv/old glusterfs defaults,_netdev 0 0' >>/etc/fstab; echo base >/srv/old/marks");
        assertThat(lab.volume("adopt glustervol1 --mount /srv/old --on fs1,fs2"))
                .contains("no third vote", "clients wait 42 s", "both sides of a partition")
                .contains(
                        "fs2: the mount on /srv/old names one server",
                        "fs1: the line for /srv/old in /etc/fstab");

        cut("fs1", "fs2", "glustervol1");
        cut("fs2", "fs1", "glustervol1");
        awaitSuccess("fs1", "echo one >/srv/old/marks; echo 1 >/srv/old/new");
        awaitSuccess("fs2", "echo second >/srv/old/marks; echo 22 >/srv/old/new");
        reconnect("fs1");
        reconnect("fs2");
        lab.awaitAlert("glustervol1", "have diverged", "/marks");
        assertThat(lab.volume("resolve glustervol1"))
                .containsPattern("/marks +fs1 +4 .* 2c8b08da5ce60398")
                .containsPattern("/marks +fs2 +7 ")
                .containsPattern("/new +fs2 +3 ");
        assertThat(lab.tryVolume("heal glustervol1").errors()).contains("aplomb volume resolve");
        lab.volume("resolve glustervol1 /marks --keep fs2");
        lab.volume("resolve glustervol1 /new --keep fs1");
        awaitSuccess("fs1", "[ \"$(cat /srv/old/marks /srv/old/new | xargs)\" = 'second 1' ]");
        assertThat(lab.sh("fs1", "cat /srv/disk/brick.kept/*/marks")).isEqualTo("one\n");
        assertThat(lab.sh("fs2", "cat /srv/disk/brick.kept/*/new")).isEqualTo("22\n");
        lab.awaitStatus(
                "glustervol1",
                "the files are healed",
                status -> status.state() == VolumeState.HEALTHY);

        oneSideIsRefusedAfterFix();
        lab.volume("secure");
        assertThat(lab.volume("grow glustervol1 --arbiter witness"))
                .contains("2 copies and an arbiter")
                .doesNotContain("Warning");
        lab.volume("destroy glustervol1 --confirm glustervol1");
        lab.sh("fs2", "[ ! -e /srv/disk/brick ]; [ -e /srv/disk/brick.kept ]");
    }

    private void oneSideIsRefusedAfterFix() throws Exception {
        assertThat(lab.volume("adopt glustervol1 --fix"))
                .contains("unavailable without fs1")
                .doesNotContain("clients wait");
        cut("fs1", "fs2", "glustervol1");
        cut("fs2", "fs1", "glustervol1");
        awaitSuccess("fs1", "echo third >/srv/old/marks");
        assertThat(lab.trySh("fs2", "echo fourth >/srv/old/marks").exitCode()).isNotZero();
        reconnect("fs1");
        reconnect("fs2");
        lab.volume("heal glustervol1");
        awaitSuccess("fs2", "grep third /srv/disk/brick/marks");
    }

    /** The attributes are those that failed writes leave: the arbiter accuses both copies. */
    @Test
    void scenario2_noCopyIsGoodDespiteTheArbiter_alertNamesTheFile() throws Exception {
        lab.sh("fs1", "echo text | dd of=%s/accused conv=fsync".formatted(MOUNT));
        String accuse =
                "for i in 0 1; do setfattr -n trusted.afr.files-client-$i -v 0x0000000%d0000000000000000 /var/lib/aplomb/arbiters/files/brick/accused; done";
        String gfid =
                lab.sh(
                        "fs1",
                        "getfattr --only-values --absolute-names -n glusterfs.gfid.string %s/accused | tr -d '\\0'"
                                .formatted(MOUNT));
        String entry = "/var/lib/aplomb/arbiters/files/brick/.glusterfs/indices/xattrop/" + gfid;
        lab.sh("witness", accuse.formatted(1) + "; touch " + entry);
        long startNs = System.nanoTime();
        lab.awaitAlert("files", "/accused");
        assertThat(Duration.ofNanos(System.nanoTime() - startNs)).isLessThan(Duration.ofMinutes(1));
        assertThat(lab.trySh("fs2", "cat %s/accused".formatted(MOUNT)).exitCode()).isNotZero();
        lab.sh("witness", accuse.formatted(0) + "; rm -f " + entry);
        lab.awaitAlert("files", "the files are healed");
    }

    @Test
    void scenario2_onlyCurrentCopyIsOff_volumeIsUnavailable() throws Exception {
        lab.sh("fs1", "echo old >%s/latest".formatted(MOUNT));
        // The connections are cut, so that fs2 cannot catch up.
        List<String> machines = List.of("fs1", "fs2", "witness");
        for (String machine : machines) {
            cut(machine, "fs2", "files");
        }
        awaitSuccess("fs1", "echo new >%s/latest".formatted(MOUNT));
        lab.cluster().machine("fs1").powerOff();
        reconnect("fs2");
        reconnect("witness");

        lab.await(
                "the status names fs1",
                () ->
                        lab.cluster()
                                .run(lab.cluster().machine("fs2"), "status")
                                .output()
                                .contains("only the offline brick on fs1 has the latest changes"));
        assertThat(lab.trySh("fs2", "cat %s/latest".formatted(MOUNT)).exitCode()).isNotZero();
        assertThat(AdminSocket.of(lab.cluster().machine("fs2")).ask("volume", "status").text())
                .contains("unavailable");
        lab.cluster().repair();
        lab.mountDisk("fs1", DISK);
        awaitSuccess("fs2", "grep new %s/latest".formatted(MOUNT));
    }

    /** It includes the first part of scenario 4: the disks are mounted late. */
    @Test
    void scenario3_allMachinesBootTogether_mountIsRetriedBeforeTheApplication() throws Exception {
        ClusterLab cluster = lab.cluster();
        LabMachine first = cluster.machine("fs1");
        cluster.pcs(first, "resource create app ocf:heartbeat:Dummy --disabled");
        cluster.pcs(first, "constraint order files-clone then app");
        cluster.pcs(first, "constraint colocation add app with files-clone");
        cluster.pcs(first, "resource enable app --wait");
        assertThat(lab.tryVolume("remove files").errors()).contains("another resource depends");
        for (LabMachine machine : cluster.machines()) {
            machine.powerOff();
        }
        cluster.repair();

        lab.awaitBrick("fs1", CopyState.NO_DISK);
        lab.awaitBrick("fs2", CopyState.NO_DISK);
        cluster.awaitStatus(first, "cannot mount files");
        assertThat(ClusterLab.status(first)).containsPattern("app\\s.*Stopped");
        assertThat(lab.sh("fs1", "ls -A %s; ls -A %s".formatted(DISK, MOUNT))).isEmpty();
        lab.mountDisk("fs2", DISK);
        lab.awaitWrite("fs1");
        lab.await(
                "the application starts",
                () -> Pattern.compile("app\\s.*Started").matcher(ClusterLab.status(first)).find());
        assertThat(lab.sh("fs1", "ls -A " + DISK)).isEmpty();
        lab.mountDisk("fs1", DISK);
        cluster.pcs(first, "resource delete app");
    }

    @Test
    void scenario4_brickHangsAndOtherProcessesDie_allAreRestarted() throws Exception {
        lab.signalBrick("fs2", "files", "STOP");
        lab.awaitWrite("fs1");
        lab.sh("witness", "kill -KILL $(cat /run/glusterd.pid)");
        lab.awaitAlert("fs2", "a brick is down");
        lab.awaitHealthy();
        lab.sh("witness", "pidof glusterd");
        lab.sh("fs1", "kill -KILL $(pgrep -f '^/usr/sbin/glusterfs .*/srv/files$')");
        lab.awaitWrite("fs1");
    }

    /** With write-behind, the child would get the error when it closes the inherited descriptor. */
    @Test
    void scenario4b_writeFails_andTheWriterStartsAProcess_errorIsNotLost() throws Exception {
        String script =
                """
                cd %s; exec 3>>full
                gluster volume set files storage.reserve 1000TB
                for try in $(seq 30); do dd if=/dev/zero of=probe$try count=1 conv=fsync || break; sleep 1; done; sleep 6
                python3 -c 'import os; os.write(3, b"lost"); os.system("true"); os.fsync(3); print("acknowledged")' 2>&1 || true
                gluster volume reset files storage.reserve
                """;

        assertThat(lab.sh("fs1", script.formatted(MOUNT)))
                .contains("Errno 28")
                .doesNotContain("acknowledged");
        lab.awaitWrite("fs1");
    }

    @Test
    void scenario5_rollingRestart_waitsForTheFirstServer() throws Exception {
        lab.cluster().machine("fs2").powerOff();
        lab.awaitWrite("fs1");
        lab.sh("fs1", "mkdir %1$s/many; cd %1$s/many; seq 300 | xargs touch".formatted(MOUNT));
        lab.sh(
                "fs1",
                "nft 'add table ip cut; add chain ip cut out { type filter hook output priority 0; };"
                        + " add rule ip cut out ip daddr 192.168.1.12 tcp flags syn tcp dport 49152-60999 reject with tcp reset'");
        lab.cluster().repair();
        lab.mountDisk("fs2", DISK);
        lab.awaitBrick("fs2", CopyState.ONLINE);

        assertThat(lab.ask("pcs node standby fs1").errors())
                .contains("Error: fs1 has the only good copy", "fs2 is still catching up");
        assertThat(lab.ask("pcs node standby fs1 --force").errors()).contains("Warning: fs1 has");
        lab.cluster().awaitStatus(lab.cluster().machine("fs1"), "standby");
        lab.ask("pcs node unstandby fs1");
        reconnect("fs1");
        lab.volume("heal files");
        assertThat(lab.sh("fs2", "ls %s/files/brick/many".formatted(DISK)).lines()).hasSize(300);
    }

    @Test
    void then_export_servesNfsClients() throws Exception {
        lab.sh("fs1", "mkdir -m 777 %s/nfs".formatted(MOUNT));
        lab.volume("export files --on fs2 --clients 192.168.1.200");
        awaitSuccess("client", "nfs-cp /etc/passwd nfs://192.168.1.12/files/nfs/passwd");
        awaitSuccess("fs1", "cmp /etc/passwd %s/nfs/passwd".formatted(MOUNT));
        awaitSuccess(
                "client",
                "nfs-cat 'nfs://192.168.1.12/files/nfs/passwd?version=4' | cmp - /etc/passwd");
        for (String version : List.of("3", "4")) {
            String list =
                    "nfs-ls 'nfs://192.168.1.12/files/nfs?uid=1000&version=%s'".formatted(version);
            assertThat(lab.sh("client", list)).contains("passwd");
            assertThat(lab.trySh("client", UnprivilegedUser.AS_NOBODY + list).output())
                    .doesNotContain("passwd");
        }
        assertThat(lab.trySh("witness", "nfs-ls nfs://192.168.1.12/files").exitCode()).isNotZero();
    }

    @Test
    void then_guide_worksAsDocumented() throws Exception {
        for (String machine : List.of("fs1", "fs2")) {
            lab.mountDisk(machine, "/bricks/brick1");
            lab.mountDisk(machine, "/bricks/brick2");
        }
        String guide = Files.readString(ProjectDirectory.root().resolve("docs/guides/storage.md"));
        StringBuilder printed = new StringBuilder();
        for (MatchResult block :
                Pattern.compile("```sh\n(.*?)```", Pattern.DOTALL)
                        .matcher(guide)
                        .results()
                        .toList()) {
            for (String command : block.group(1).lines().toList()) {
                printed.append(lab.sh("fs1", command));
            }
        }
        assertThat(printed)
                .contains(
                        "Volume documents",
                        "2 sets of",
                        "clients wait 42 s",
                        "No file is in split brain",
                        "Exported as",
                        "were deleted");
    }

    @Test
    void then_grow_spreadsTheFilesWhileTheyAreWritten() throws Exception {
        lab.mountDisk("fs1", "/srv/disk2");
        lab.mountDisk("fs2", "/srv/disk2");
        Path failures = failFirstRebalanceStatus();
        assertThat(lab.volume("grow files --disk /srv/disk2"))
                .contains("2 sets of 2 copies and an arbiter")
                .containsPattern("[1-9]\\d* moved");
        assertThat(failures).hasContent("failed");
        assertThat(lab.sh("fs2", "ls /srv/disk2/files/brick")).contains("checked-");
        lab.awaitFiles("fs2", VolumeLab.BRICK, "/srv/disk2/files/brick");
    }

    /** Makes the first query after the start of a rebalance fail, and returns the log of that. */
    private Path failFirstRebalanceStatus() throws IOException {
        Path directory = lab.cluster().machine("fs1").directory();
        Files.writeString(
                directory.resolve("wrapper"),
                """
                #!/bin/sh
                case "$*" in
                  *"rebalance files start") touch %1$s/started ;;
                  *"rebalance files status")
                    if rm %1$s/started 2>/dev/null; then echo failed | tee %1$s/failures; exit 1; fi ;;
                esac
                exec %1$s/gluster "$@"
                """
                        .formatted(directory));
        lab.sh(
                "fs1",
                "cd %s; g=$(command -v gluster); cp $g gluster; chmod +x wrapper; mount --bind wrapper $g"
                        .formatted(directory));
        return directory.resolve("failures");
    }
}
