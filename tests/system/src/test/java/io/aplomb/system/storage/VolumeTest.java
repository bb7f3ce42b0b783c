package io.aplomb.system.storage;

import static io.aplomb.system.storage.VolumeLab.BRICK;
import static io.aplomb.system.storage.VolumeLab.CREATE;
import static io.aplomb.system.storage.VolumeLab.DISK;
import static io.aplomb.system.storage.VolumeLab.MOUNT;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.system.Launcher;
import io.aplomb.system.RunsClusters;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the life of a GlusterFS volume on two servers and a witness, while files are written. */
@RunsClusters
@Order(7)
class VolumeTest {
    @Test
    void volume_createdDamagedAndRemoved_losesNoFile(@TempDir Path directory) throws Exception {
        try (VolumeLab lab = VolumeLab.boot(directory, Launcher.built())) {
            badInputChangesNothing(lab);
            assertThat(lab.volume(CREATE))
                    .contains("2 copies and an arbiter", "Mounted at /srv/files on: fs1, fs2")
                    .containsPattern("witness .* arbiter +online")
                    .doesNotContain("Warning");
            UnprivilegedUser user = new UnprivilegedUser(lab, "files", BRICK);
            user.createFiles(MOUNT);
            user.isRefused();
            lab.replaceDisk("fs2", "files");
            assertThat(lab.daemonLogs()).contains("compared entries");
            assertThat(lab.sh("fs2", "cat %s/secret".formatted(BRICK)))
                    .contains(UnprivilegedUser.SECRET);
            fullBrickRaisesAnAlertAndHealsAfterwards(lab);
            filesThatABrickHasLostAreRestored(lab);
            lab.sh(
                    "fs1",
                    "mkdir %1$s/names; cd %1$s/names; echo old >file; echo older >other; ln -s file link"
                            .formatted(MOUNT));
            changedFileIsReadOnTheOtherMachine(lab);
            appendsOfTwoMachinesAreNotMixed(lab);
            FileChecker files = lab.startWriters();
            otherOptionsNeedNoUnmount(lab);
            lab.awaitHealthy();
            hungMountIsReplacedAndPausedBrickIsNot(lab);
            standbyProtectsTheMountPointAndTheLastCopy(lab);
            lab.awaitAlert("files", "a brick is online again");
            lab.awaitHealthy();
            replacedNamesAreHealed(lab);
            files.close();
            lab.awaitFiles("fs2", BRICK);

            assertThat(lab.tryVolume("destroy files --confirm file").text())
                    .contains("add: --confirm files");
            lab.sh("fs2", "cd %s; sleep 600 </dev/null >/dev/null 2>&1 &".formatted(MOUNT));
            assertThat(lab.tryVolume("remove files").errors())
                    .contains("fs2: /srv/files is in use");
            assertThat(lab.sh("fs1", "grep fuse.glusterfs /proc/mounts")).contains("nosuid,nodev");
            lab.volume("remove files --confirm in-use");
            lab.awaitFiles("fs1", BRICK);
            lab.sh("fs1", "touch " + MOUNT + "/writable-again");
        }
    }

    private static void badInputChangesNothing(VolumeLab lab) throws Exception {
        lab.sh("fs2", "mkdir %1$s; touch %1$s/precious".formatted(MOUNT));
        assertThat(lab.tryVolume(CREATE.replace(DISK, "/srv/absent")).text())
                .contains("fs1: there is no directory /srv/absent", "fs2: /srv/files is not empty");
        lab.sh("fs1", "mkdir /srv/memory && mount -t tmpfs none /srv/memory");
        assertThat(lab.tryVolume(CREATE.replace(DISK, "/srv/memory")).text())
                .contains("fs1: /srv/memory is on tmpfs");
        lab.sh("fs1", "install -d -o nobody /srv/home");
        assertThat(lab.tryVolume(CREATE.replace(MOUNT, "/srv/home/files")).text())
                .contains("fs1: a user other than root can rename or replace /srv/home/files");
        assertThat(lab.trySh("fs1", "pidof glusterd").exitCode()).isNotZero();
        lab.sh("fs2", "rm -r " + MOUNT);
    }

    private static void fullBrickRaisesAnAlertAndHealsAfterwards(VolumeLab lab) throws Exception {
        lab.sh("fs1", "mkdir %s/full".formatted(MOUNT));
        // Gluster measures the free space every 5 s, and refuses new files once it has noticed.
        lab.sh(
                "fs2",
                """
                cd %s; fallocate -l 1G filler || true; for i in $(seq 99); do yes | head -c 1k >filler$i || break; done
                cd %s/full; for i in $(seq 12); do echo $i >$i; done; ln -s 3 link; mv 1 moved; rm 2
                """
                        .formatted(DISK, MOUNT));
        lab.awaitAlert("files on fs2", "a brick is nearly full");
        // Gluster refuses to heal until Aplomb has restarted this daemon.
        lab.sh("fs1", "kill -KILL $(cat /run/gluster/shd/files/files-shd.pid) || true");
        lab.sh("fs2", "rm %s/filler*".formatted(DISK));

        lab.volume("heal files");
        String contents = "cd %s/full; stat -c '%%N %%h' *; cat *".formatted(BRICK);
        assertThat(lab.sh("fs2", contents)).isEqualTo(lab.sh("fs1", contents)).contains("link");
    }

    private static void filesThatABrickHasLostAreRestored(VolumeLab lab) throws Exception {
        lab.sh(
                "fs1",
                "cd %s; for d in one two three; do mkdir -p $d/sub; echo $d >$d/sub/file; done"
                        .formatted(MOUNT));
        lab.sh("fs1", "rm -r %s/one".formatted(BRICK));
        // A power failure leaves such an empty copy of a file that was not synced.
        lab.sh("fs2", "cd %s; rm two/sub/file; : >three/sub/file".formatted(BRICK));

        lab.volume("heal files");
        for (String server : List.of("fs1", "fs2")) {
            assertThat(
                            lab.sh(
                                    server,
                                    "cd %s; cat one/sub/file two/sub/file three/sub/file"
                                            .formatted(BRICK)))
                    .isEqualTo("one\ntwo\nthree\n");
        }
    }

    /** A brick that is lost during a change of a directory keeps that marked as dirty. */
    private static void replaceNamesAfterAnInterruptedChange(VolumeLab lab) throws Exception {
        lab.sh("fs2", "setfattr -n trusted.afr.dirty -v 0x%024x %s/names".formatted(1, BRICK));
        lab.sh(
                "fs1",
                "cd %s/names; mv file other; for name in file link; do echo $name >new; mv new $name; done"
                        .formatted(MOUNT));
    }

    private static void replacedNamesAreHealed(VolumeLab lab) throws Exception {
        assertThat(lab.sh("fs2", "cd %s/names; cat file link other".formatted(BRICK)))
                .isEqualTo("file\nlink\nold\n");
        assertThat(lab.daemonLogs()).contains("removed the outdated entry link of /names");
    }

    private static void changedFileIsReadOnTheOtherMachine(VolumeLab lab) throws Exception {
        for (int version = 0; version < 5; version++) {
            lab.sh("fs1", "cd %s; echo %d >next; mv next settings".formatted(MOUNT, version));
            assertThat(lab.sh("fs2", "cat %s/settings".formatted(MOUNT))).isEqualTo(version + "\n");
            lab.sh("fs1", "echo x | dd of=%s/settings conv=notrunc".formatted(MOUNT));
            assertThat(lab.sh("fs2", "cat %s/settings".formatted(MOUNT))).isEqualTo("x\n");
        }
    }

    private static void appendsOfTwoMachinesAreNotMixed(VolumeLab lab) throws Exception {
        lab.sh("fs1", "mkdir %1$s/logs; : >%1$s/logs/both".formatted(MOUNT));
        String append =
                "cd %s/logs; for i in $(seq 100); do printf '%%0700d\\n' $i >>both; done"
                        .formatted(MOUNT);
        lab.sh("fs2", "(%s; touch ended) </dev/null >/dev/null 2>&1 &".formatted(append));
        lab.sh("fs1", append);
        lab.await(
                "fs2 has appended its lines",
                () -> lab.trySh("fs1", "ls %s/logs/ended".formatted(MOUNT)).exitCode() == 0);
        assertThat(lab.sh("fs1", "cat %s/logs/both".formatted(MOUNT)).lines())
                .hasSize(200)
                .allMatch(line -> line.length() == 700);
        // The settings with which a closed file survives a power failure.
        assertThat(lab.sh("fs1", "findmnt -no OPTIONS " + MOUNT)).contains(",sync,");
        assertThat(lab.sh("fs2", "lsattr -ld %s/logs".formatted(BRICK)))
                .contains("Synchronous_Directory_Updates");
    }

    /** The writers go on meanwhile, and a descriptor of the covered mount stays valid. */
    private static void otherOptionsNeedNoUnmount(VolumeLab lab) throws Exception {
        String clients = "pgrep -af '^/usr/sbin/glusterfs .*/srv/files$'";
        lab.sh(
                "fs1",
                "(exec 3>%s/logs/kept; until [ -e /run/covered ]; do sleep 0.1; done; echo valid >&3) </dev/null >/dev/null 2>&1 &"
                        .formatted(MOUNT));
        lab.pcs("resource meta files cache=true");
        for (String server : List.of("fs1", "fs2")) {
            lab.await(
                    server + " has a second mount",
                    () -> lab.sh(server, "grep -c fuse.glusterfs /proc/mounts").equals("2\n"));
        }
        lab.sh("fs1", "touch /run/covered");
        lab.await(
                "the former mount has written",
                () -> lab.sh("fs2", "cat %s/logs/kept".formatted(MOUNT)).equals("valid\n"));
        assertThat(lab.sh("fs1", clients).lines())
                .anyMatch(line -> line.contains("--direct-io-mode"))
                .anyMatch(line -> !line.contains("--direct-io-mode"));
    }

    private static void hungMountIsReplacedAndPausedBrickIsNot(VolumeLab lab) throws Exception {
        String brick = lab.sh("fs1", "pgrep -x glusterfsd");
        lab.sh("fs2", "kill -STOP $(pgrep -f '^/usr/sbin/glusterfs .*/srv/files$')");
        lab.sh("fs1", "p=$(pgrep -x glusterfsd); kill -STOP $p; sleep 2; kill -CONT $p");
        lab.awaitWrite("fs2");
        lab.awaitHealthy();
        assertThat(lab.sh("fs1", "pgrep -x glusterfsd")).isEqualTo(brick);
    }

    private static void standbyProtectsTheMountPointAndTheLastCopy(VolumeLab lab) throws Exception {
        assertThat(lab.ask("pcs node standby fs2").errors()).isEmpty();
        lab.await(
                "fs2 has unmounted",
                () -> lab.trySh("fs2", "grep fuse.glusterfs /proc/mounts").exitCode() != 0);
        assertThat(lab.trySh("fs2", "touch " + MOUNT + "/stray").output())
                .contains("Operation not permitted");

        lab.signalBrick("fs2", "files", "KILL");
        lab.awaitAlert("files", "a brick is down");
        lab.awaitWrite("fs1");
        replaceNamesAfterAnInterruptedChange(lab);
        for (String command :
                List.of(
                        "pcs node standby fs1",
                        "pcs cluster stop",
                        "pcs cluster node remove fs1")) {
            assertThat(lab.ask(command).errors())
                    .contains("Error: fs1 has the only good copy of volume files");
        }
        assertThat(lab.volume("status --metrics")).containsPattern("brick_online.*fs2.* 0");
        lab.await(
                "aplomb status shows the brick",
                () ->
                        lab.cluster()
                                .run(lab.cluster().machine("fs1"), "status")
                                .output()
                                .contains("files: brick fs2:/srv/disk/files/brick is stopped"));
        lab.ask("pcs node unstandby fs2");
    }
}
