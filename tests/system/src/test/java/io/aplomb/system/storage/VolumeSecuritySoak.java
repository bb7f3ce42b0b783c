package io.aplomb.system.storage;

import static io.aplomb.system.storage.VolumeLab.DISK;
import static io.aplomb.system.storage.VolumeLab.MOUNT;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.api.platform.VolumeStatus.CopyState;
import io.aplomb.api.platform.VolumeStatus.VolumeState;
import io.aplomb.system.Launcher;
import io.aplomb.system.RunsClusters;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the change of a GlusterFS volume to TLS, and what happens to its certificates afterwards.
 * The build does not run it; see tests/soak/README.md.
 */
@RunsClusters
class VolumeSecuritySoak {
    private static final String OLD_BRICK = DISK + "/files";

    /** The ping timeout is checked at intervals of its own length. */
    private static final Duration MAX_PAUSE = Duration.ofSeconds(12);

    @Test
    void volumeWithoutTls_secured_refusesLocalUsersAndSurvivesARotation(@TempDir Path directory)
            throws Exception {
        try (VolumeLab lab = VolumeLab.boot(directory, Launcher.built(), "app")) {
            createWithoutTls(lab);
            UnprivilegedUser user = new UnprivilegedUser(lab, "files", OLD_BRICK);
            user.createFiles(MOUNT);
            assertThat(user.readFromBrickProcess()).contains(UnprivilegedUser.SECRET);
            assertThat(user.askGlusterd()).contains(OLD_BRICK);
            assertThat(user.readFromBrickDirectory()).contains("public\n");
            FileChecker files = lab.startWriters();
            measurePause(lab, "without TLS");

            secure(lab);
            measurePause(lab, "with TLS");
            files.close();
            lab.replaceDisk("fs1", "files");
            lab.awaitFiles("fs1", OLD_BRICK);
            user.isRefused();

            lab.pcs("cluster node add app addr=192.168.1.14 --start --wait");
            lab.pcs("constraint delete location-files-clone");
            awaitRead(lab, "app");
            lab.startWriters();
            rotate(lab);
            user.isRefused();
        }
    }

    /** The volume is what an earlier release has made. */
    private static void createWithoutTls(VolumeLab lab) throws Exception {
        for (String machine : List.of("fs1", "fs2", "witness")) {
            lab.sh(machine, "mkdir -p /srv/arbiters; glusterd -p /run/glusterd.pid");
        }
        lab.sh("fs1", "gluster peer probe 192.168.1.12; gluster peer probe 192.168.1.13");
        String create =
                "gluster --mode=script volume create files replica 3 arbiter 1 192.168.1.11:%1$s 192.168.1.12:%1$s 192.168.1.13:/srv/arbiters/files force"
                        .formatted(OLD_BRICK);
        lab.await("the pool is complete", () -> lab.trySh("fs1", create).exitCode() == 0);
        lab.sh("fs1", "gluster volume start files");
        assertThat(lab.volume("adopt files --fix --mount %s --on fs1,fs2".formatted(MOUNT)))
                .contains("any local user", "aplomb volume secure", "local users can enter");
    }

    private static void secure(VolumeLab lab) throws Exception {
        assertThat(lab.tryVolume("create other --machines fs1,fs2 --disk " + DISK).errors())
                .contains("first run: aplomb volume secure");
        lab.sh("fs2", "mkdir /srv/own; mount -t glusterfs fs1:/files /srv/own");
        assertThat(lab.tryVolume("secure").errors()).contains("/srv/own; unmount it first");
        lab.sh("fs2", "umount /srv/own");

        // The witness fails, after the volume has been stopped and the other servers have changed.
        lab.sh("witness", "touch /var/lib/glusterd/aplomb");
        assertThat(lab.tryVolume("secure").errors()).contains("stopping files", "Error: witness");
        lab.sh("witness", "rm /var/lib/glusterd/aplomb");
        assertThat(lab.volume("secure"))
                .contains("Mounted at /srv/files on: fs1, fs2")
                .doesNotContain("Warning");
        assertThat(lab.volume("secure")).doesNotContain("stopping");
        lab.awaitHealthy();
    }

    /** Silences the brick of fs2, as a loss of power would, and times a write on fs1. */
    private static void measurePause(VolumeLab lab, String setting) throws Exception {
        lab.awaitHealthy();
        lab.sh(
                "fs2",
                "nft 'add table ip cut; add chain ip cut in { type filter hook input priority 0; }; add rule ip cut in tcp dport { 24007, %s } drop'"
                        .formatted(lab.brickPort("fs2", "files")));
        long startNs = System.nanoTime();
        lab.sh("fs1", "echo text | dd of=%s/pause conv=fsync".formatted(MOUNT));
        Duration pause = Duration.ofNanos(System.nanoTime() - startNs);
        System.out.printf("%s, a write paused for %d ms%n", setting, pause.toMillis());
        assertThat(pause).isLessThan(MAX_PAUSE);
        lab.sh("fs2", "nft delete table ip cut");
        lab.awaitStatus("files", "it is healed", status -> status.state() == VolumeState.HEALTHY);
    }

    /** Afterwards, running clients and new bricks must accept each other. */
    private static void rotate(VolumeLab lab) throws Exception {
        String trusted = "cat /usr/lib/ssl/glusterfs.ca";
        String before = lab.sh("app", trusted);
        lab.cluster().machine("fs1").runChecked("aplomb", "cluster", "rotate");
        assertThat(lab.sh("app", trusted)).doesNotContain(before);
        for (String machine : List.of("fs1", "fs2")) {
            lab.signalBrick(machine, "files", "KILL");
            lab.awaitBrick(machine, CopyState.STOPPED);
            lab.awaitStatus(
                    "files", "it is healed", status -> status.state() == VolumeState.HEALTHY);
        }
        lab.awaitWrite("fs1");
        awaitRead(lab, "app");
    }

    private static void awaitRead(VolumeLab lab, String machine) throws Exception {
        lab.await(
                machine + " reads the volume",
                () -> lab.trySh(machine, "cat " + MOUNT + "/secret").exitCode() == 0);
    }
}
