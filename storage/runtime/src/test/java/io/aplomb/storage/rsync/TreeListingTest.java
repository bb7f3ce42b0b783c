package io.aplomb.storage.rsync;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.storage.mirror.node.MirrorDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TreeListingTest {
    @TempDir Path source;
    @TempDir Path target;

    @BeforeEach
    void createEqualTrees() throws IOException {
        for (Path root : List.of(source, target)) {
            Files.createDirectories(root.resolve("2026/june"));
            write(root.resolve("2026/june/marks"), "16/20", 1);
            write(root.resolve("2026/june/photo"), "jpeg", 1);
        }
        write(
                Files.createDirectory(target.resolve(MirrorDirectory.METADATA))
                        .resolve("mark.json"),
                "{}",
                1);
    }

    private static void write(Path file, String text, int modifiedNs) throws IOException {
        Files.setLastModifiedTime(
                Files.writeString(file, text),
                FileTime.from(Instant.ofEpochSecond(1_700_000_000, modifiedNs)));
    }

    private static TreeListing list(Path root) throws Exception {
        return TreeListing.of(root, Optional.empty());
    }

    @Test
    void changes_nameOnlyWhatDiffersFromTheEarlierListing() throws Exception {
        assertThat(list(source).changes()).isEmpty();
        TreeListing before = TreeListing.of(source, Optional.of(list(source)));
        assertThat(TreeListing.of(source, Optional.of(before)).changes()).contains(List.of());

        write(source.resolve("2026/june/marks"), "17/20", 2);

        assertThat(TreeListing.of(source, Optional.of(before)).changes())
                .contains(List.of("2026/june/marks"));
    }

    @Test
    void firstChanges_nameTheFilesThatHaveKeptAnEarlierTime() throws Exception {
        Files.writeString(source.resolve("ordinary"), "new");
        Path moved = Files.createDirectory(source.resolve("moved"));
        Files.writeString(moved.resolve("inside"), "new");
        Files.setLastModifiedTime(moved, FileTime.fromMillis(0));

        assertThat(TreeListing.of(source, Optional.of(list(source))).changes().orElseThrow())
                .containsExactlyInAnyOrder("2026/june/marks", "2026/june/photo", "moved/inside");
    }

    @Test
    void changes_includeTheFilesOfARenamedDirectory() throws Exception {
        TreeListing before = list(source);

        Files.move(source.resolve("2026/june"), source.resolve("2026/a+b 100%"));

        byte[] list =
                TreeListing.fileList(
                        TreeListing.of(source, Optional.of(before)).changes().orElseThrow());
        assertThat(new String(list, StandardCharsets.UTF_8).split("\0", -1))
                .contains("./2026/a+b 100%", "./2026/a+b 100%/marks", "./2026/a+b 100%/photo");
    }

    @Test
    void digest_differsAfterAMissedChangeOrDeletion() throws Exception {
        assertThat(list(target).digest()).isEqualTo(list(source).digest());

        write(source.resolve("2026/june/marks"), "17/20", 2);
        assertThat(list(target).digest()).isNotEqualTo(list(source).digest());

        write(target.resolve("2026/june/marks"), "17/20", 2);
        Files.delete(source.resolve("2026/june/photo"));
        assertThat(list(target).digest()).isNotEqualTo(list(source).digest());
    }
}
