package io.aplomb.storage.gluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.storage.volume.Brick;
import io.aplomb.storage.volume.BrickState;
import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SystemTest
class LocalBrickTest {
    @Test
    void erase_directoryWithoutTheVolumesId_deletesNothing(@TempDir Path directory)
            throws IOException {
        RequiredTool.path("getfattr");
        Path file = Files.writeString(directory.resolve("precious"), "of another volume");
        LocalBrick brick =
                new LocalBrick("files", new Brick("id", "fs1", directory.toString(), false));

        assertThatThrownBy(() -> brick.erase("0a1b2c3d-0000-4000-8000-000000000001"))
                .hasMessageContaining("is not a brick of this volume");
        assertThat(file).exists();
    }

    @Test
    void emptyDisk_onWhichTheFormerProcessHasWritten_isNoBrick_andIsCleared(@TempDir Path directory)
            throws Exception {
        RequiredTool.path("getfattr");
        Path dirty = Files.createDirectories(directory.resolve(".glusterfs/indices/dirty"));
        Files.createFile(dirty.resolve("dirty-1"));
        Files.writeString(directory.resolve(".glusterfs/health_check"), "2026-12-29 06:07:00");
        LocalBrick brick =
                new LocalBrick("files", new Brick("id", "fs1", directory.toString(), false));

        assertThat(brick.examine().state()).isEqualTo(BrickState.EMPTY);
        brick.removeRemains();
        assertThat(directory).isEmptyDirectory();
    }
}
