package io.aplomb.system.storage;

import static io.aplomb.system.storage.VolumeLab.BRICK;
import static io.aplomb.system.storage.VolumeLab.CREATE;
import static io.aplomb.system.storage.VolumeLab.DISK;
import static io.aplomb.system.storage.VolumeLab.MOUNT;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.system.Launcher;
import io.aplomb.system.RunsClusters;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that files can be written while a fault of one server lasts. The build does not run it; see
 * tests/soak/README.md.
 */
@RunsClusters
class VolumeFaultSoak {
    private static final Duration LOSS_LIMIT = Duration.ofSeconds(4);
    private static final Duration HANG_LIMIT = Duration.ofSeconds(15);
    private static final String RULES = "nft list ruleset";

    @Test
    void lastingFaults_pauseWritesBriefly_andLoseNoFile(@TempDir Path directory) throws Exception {
        try (VolumeLab lab = VolumeLab.boot(directory, Launcher.built())) {
            lab.volume(CREATE);
            lab.startWriters();
            lab.awaitHealthy();
            silentServerIsRefusedAndLosesItsLocks(lab);
            lab.signalBrick("fs2", "files", "STOP");
            writeWithin(lab, HANG_LIMIT);
            lab.awaitAlert("fs2", "a brick is down");
            lab.awaitHealthy();
            failedDiskIsTakenOut(lab);

            lab.pcs("cluster stop fs2");
            writeWithin(lab, LOSS_LIMIT);
            assertThat(lab.sh("fs1", RULES)).doesNotContain("24007");
            assertThat(lab.sh("fs2", "cat %s/locked".formatted(BRICK)))
                    .isEqualTo(lab.sh("fs1", "cat %s/locked".formatted(MOUNT)));
        }
    }

    private static void silentServerIsRefusedAndLosesItsLocks(VolumeLab lab) throws Exception {
        lab.sh(
                "fs2",
                "exec 3>%s/locked; flock 3; sleep 600 </dev/null >/dev/null 2>&1 &"
                        .formatted(MOUNT));
        lab.sh(
                "fs2",
                "nft 'add table ip cut; add chain ip cut out { type filter hook output priority 0; }; add rule ip cut out oif != lo drop'");
        writeWithin(lab, LOSS_LIMIT);
        assertThat(lab.sh("fs1", RULES)).contains("ip daddr 192.168.1.12 tcp dport 24007 reject");
        lab.sh("fs2", "nft delete table ip cut");
        lab.awaitHealthy();
        assertThat(lab.sh("fs1", RULES)).doesNotContain("24007");
    }

    private static void failedDiskIsTakenOut(VolumeLab lab) throws Exception {
        lab.sh("fs2", "fsfreeze -f " + DISK);
        try {
            writeWithin(lab, HANG_LIMIT);
            awaitProblem(lab, "does not respond");
        } finally {
            lab.sh("fs2", "fsfreeze -u " + DISK);
        }
        lab.awaitHealthy();

        lab.sh(
                "fs2",
                "mount -o remount,errors=remount-ro %1$s; d=$(findmnt -no SOURCE %1$s); echo test >/sys/fs/ext4/${d#/dev/}/trigger_fs_error"
                        .formatted(DISK));
        writeWithin(lab, HANG_LIMIT);
        awaitProblem(lab, "is read-only");
        lab.await("the disk is unused", () -> lab.trySh("fs2", "umount " + DISK).exitCode() == 0);
        lab.mountDisk("fs2", DISK);
        lab.awaitHealthy();
    }

    private static void awaitProblem(VolumeLab lab, String text) throws Exception {
        lab.awaitStatus(
                "files",
                "the disk " + text,
                status ->
                        status.problems().stream()
                                .anyMatch(problem -> problem.text().contains(text)));
    }

    private static void writeWithin(VolumeLab lab, Duration limit) throws IOException {
        long startNs = System.nanoTime();
        lab.sh(
                "fs1",
                "date +%%s%%N | flock %1$s/locked dd of=%1$s/locked conv=fsync".formatted(MOUNT));
        Duration pause = Duration.ofNanos(System.nanoTime() - startNs);
        System.out.printf("a write paused for %d ms%n", pause.toMillis());
        assertThat(pause).isLessThan(limit);
    }
}
