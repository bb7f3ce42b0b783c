package io.aplomb.system.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.system.Launcher;
import io.aplomb.system.RunsClusters;
import io.aplomb.system.storage.VolumeLab;
import io.aplomb.testkit.RequiredTool;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the backup of a volume, and of a directory whose disk or backup is damaged. */
@RunsClusters
class VolumeBackupSoak {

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
}
