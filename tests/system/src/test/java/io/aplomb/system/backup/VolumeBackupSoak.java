package io.aplomb.system.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.system.Launcher;
import io.aplomb.system.RunsClusters;
import io.aplomb.system.storage.VolumeLab;
import io.aplomb.testkit.RequiredTool;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the backup of a volume, and of a directory whose disk or backup is damaged. */
@RunsClusters
class VolumeBackupSoak {
    private static final String DESCRIBE =
            """
            cd %s/many; find . -printf '%%p %%y %%m %%U:%%G %%l\\n' | sort | cat -v
            find . -type f -exec sha256sum {} + | sort | cat -v
            stat -c %%Y 4; getfattr --only-values -n user.note 3; [ 1 -ef private/second ]
            """;

    @Test
    void volume_isRestored_andADamagedOrEmptyBackupDoesNotCount(@TempDir Path directory)
            throws Exception {
        RequiredTool.path("restic");
        try (VolumeLab lab = VolumeLab.boot(directory, Launcher.built())) {
            lab.volume(VolumeLab.CREATE);
            lab.sh("fs1", "mkdir /srv/files/a /srv/empty && echo draft > /srv/files/a/thesis");
            assertThat(lab.ask("backup add-destination local /srv/local").text())
                    .contains("every node must reach");
            assertThat(lab.ask("backup add-destination vault " + directory.resolve("vault")).text())
                    .contains("is ready");
            assertThat(lab.ask("backup create files volume:files --to vault").text())
                    .contains("is verified: 1 file(s)");
            lab.sh("fs2", "rm -r /srv/files/a");
            assertThat(lab.ask("backup restore files --confirm volume:files").text())
                    .contains("is restored");
            assertThat(lab.sh("fs1", "cat /srv/files/a/thesis")).contains("draft");
            manyFilesAreRestoredDirectly(lab);
            assertThat(lab.ask("backup restore files --into fs1:/srv/files").text())
                    .contains("is not empty");
            assertThat(
                            lab.ask("backup create empty fs1:/srv/empty --to vault --every off")
                                    .succeeded())
                    .isFalse();

            lab.sh(
                    "fs1",
                    "find %s/vault/data -type f -exec dd if=/dev/zero of={} bs=32 count=1 conv=notrunc status=none ';'"
                            .formatted(directory));
            assertThat(lab.ask("backup verify files").text()).contains("the trial restore of");
            lab.awaitAlert("a backup has failed", "the trial restore of");
        }
    }

    private static void manyFilesAreRestoredDirectly(VolumeLab lab) throws Exception {
        lab.sh(
                "fs1",
                """
                cd /srv/files; mkdir -p many/empty many/private; cd many
                for n in $(seq 220); do echo $n >$n; done
                echo odd >"$(printf 'caf\\351 \\n')"; ln 1 private/second; ln -s ../2 private/link; mkfifo pipe
                setfattr -n user.note -v kept 3; touch -d @1000000000 4; chown -R 4321:4321 private; chmod 700 private
                """);
        String before = lab.sh("fs2", DESCRIBE.formatted(VolumeLab.MOUNT));
        assertThat(lab.ask("backup run files").text()).contains("is verified");
        lab.sh("fs2", "cd /srv/files; rm -r many; mkdir many; echo newer >many/5; echo own >own");

        assertThat(lab.ask("backup restore files --confirm volume:files").text())
                .contains("is restored");

        assertThat(lab.daemonLogs()).contains("entries directly to the bricks");
        for (String machine : List.of("fs1", "fs2")) {
            assertThat(lab.sh(machine, DESCRIBE.formatted(VolumeLab.MOUNT))).isEqualTo(before);
            assertThat(lab.sh(machine, DESCRIBE.formatted(VolumeLab.BRICK))).isEqualTo(before);
        }
        assertThat(lab.sh("fs2", "ls -A /srv/files").lines()).containsExactly("a", "many", "own");
        lab.sh("fs2", "cd /srv/files/many; echo more >>6; mv 7 private; rm 8; mkdir empty/new");
        assertThat(lab.volume("heal files")).contains("healthy").doesNotContain("repaired");
        // The arbiter and one copy must suffice.
        lab.signalBrick("fs1", "files", "KILL");
        assertThat(lab.sh("fs1", "cd /srv/files/many; echo last >>9; cat 6 9 private/7").lines())
                .containsExactly("6", "more", "9", "last", "7");
    }
}
