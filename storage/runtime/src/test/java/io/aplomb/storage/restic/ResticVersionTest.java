package io.aplomb.storage.restic;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.testkit.Executables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResticVersionTest {
    @TempDir private Path directory;

    private String restic(String version) throws IOException {
        Path file = directory.resolve(version);
        Executables.make(
                Files.writeString(
                        file, "#!/bin/sh\necho restic %s compiled with go1.18".formatted(version)));
        return file.toString();
    }

    @Test
    void require_refusesOnlyAnOldVersion() {
        assertThatThrownBy(() -> ResticVersion.require(restic("0.12.1")))
                .hasMessageContaining("restic 0.12 is too old; Aplomb needs restic 0.14 or later");
        assertThatCode(() -> ResticVersion.require(restic("0.14.0"))).doesNotThrowAnyException();
        assertThatCode(() -> ResticVersion.require(restic("1.0.0"))).doesNotThrowAnyException();
    }
}
