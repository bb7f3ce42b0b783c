package io.aplomb.platform.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SubordinateIdsTest {
    @Test
    void range_followsTheAccountsNumber_andOverlapsNoOther(@TempDir Path directory)
            throws IOException {
        Path file =
                Files.writeString(
                        directory.resolve("subuid"), "ada:100000:65536\napp-a:1879048192:65536\n");
        SubordinateIds ids = new SubordinateIds(file, "--add-subuids");

        assertThat(ids.has("app-a", 61_000)).isTrue();
        assertThat(ids.has("app-b", 61_001)).isFalse();
        assertThat(ids.addition("app-b", 61_001))
                .containsExactly("usermod", "--add-subuids", "1879113728-1879179263", "app-b");
        assertThatThrownBy(() -> ids.addition("app-b", 61_000))
                .hasMessageContaining("app-a:1879048192:65536");
        assertThatThrownBy(() -> ids.addition("ada", 61_001))
                .hasMessageContaining("ada:100000:65536");
    }
}
