package io.aplomb.storage.mirror.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.storage.mirror.Mirror;
import io.aplomb.storage.mirror.Run;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeptFilesTest {
    private static final Instant NOW = Instant.parse("2026-03-10T12:00:00Z");

    @TempDir private Path metadata;
    @TempDir private Path outside;

    private void replace(String file, String content, Instant now) throws Exception {
        Path path = metadata.resolve("incoming").resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, content);
        new KeptFiles(metadata).rotate(now, 7);
    }

    @Test
    void fileThatKeepsChanging_leavesTheFirstAndLastVersionOfTheDay() throws Exception {
        for (String version : List.of("1", "2", "3")) {
            replace("a/log", version, NOW);
        }
        replace("a/other", "4", NOW);

        assertThat(metadata.resolve("kept/2026-03-10/first/a/log")).hasContent("1");
        assertThat(metadata.resolve("kept/2026-03-10/last/a/log")).hasContent("3");
        assertThat(new KeptFiles(metadata).list("").total()).isEqualTo(3);
        assertThat(new KeptFiles(metadata).list("other").files()).hasSize(1);
    }

    @Test
    void oldDays_areRemoved_butDivergedFilesStay() throws Exception {
        KeptFiles kept = new KeptFiles(metadata);
        Path diverged = kept.backupDirectory(new Run(new Mirror.Receiver("b", 1), 2, 0, true), NOW);
        Files.writeString(Files.createDirectory(diverged).resolve("own"), "");
        replace("old", "", NOW);

        kept.rotate(NOW.plus(Duration.ofDays(7)), 7);
        assertThat(kept.list("").total()).isEqualTo(2);
        kept.rotate(NOW.plus(Duration.ofDays(8)), 7);

        assertThat(kept.list("").files())
                .extracting(KeptFiles.Entry::path)
                .containsExactly(diverged.resolve("own").toString());
        assertThat(kept.countDiverged(2)).isEqualTo(1);
    }

    @Test
    void keptLink_isNeverFollowed() throws Exception {
        Files.writeString(outside.resolve("passwd"), "precious");
        for (int version = 0; version < 2; version++) {
            Files.createSymbolicLink(
                    Files.createDirectory(metadata.resolve("incoming")).resolve("a"), outside);
            new KeptFiles(metadata).rotate(NOW, 7);
        }

        replace("a/passwd", "forged", NOW);
        new KeptFiles(metadata).rotate(NOW.plus(Duration.ofDays(9)), 7);

        assertThat(outside.resolve("passwd")).hasContent("precious");
        assertThat(metadata.resolve("kept")).isEmptyDirectory();
    }
}
