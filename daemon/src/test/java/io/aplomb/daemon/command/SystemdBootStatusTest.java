package io.aplomb.daemon.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SystemdBootStatusTest {
    @TempDir private Path units;

    @Test
    void unit_startsWithTheMachine_whenATargetWantsIt() throws IOException {
        assertThat(SystemdBootStatus.isEnabled(units.resolve("none"))).isFalse();
        Path wants = Files.createDirectory(units.resolve("multi-user.target.wants"));
        Path unit = Files.createFile(units.resolve("aplomb.service"));
        assertThat(SystemdBootStatus.isEnabled(units)).isFalse();

        Files.createSymbolicLink(wants.resolve("aplomb.service"), unit);
        assertThat(SystemdBootStatus.isEnabled(units)).isTrue();
    }
}
