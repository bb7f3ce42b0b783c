package io.aplomb.storage.restic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.host.process.SystemPrograms;
import io.aplomb.testkit.RequiredPrivileges;
import io.aplomb.testkit.SystemTest;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SystemTest
class SpaceGuardTest {
    @Test
    void program_isKilledOnlyWhenItTakesTheReserve(@TempDir Path disk) throws Exception {
        RequiredPrivileges.root();
        SystemPrograms.run("mount", "-t", "tmpfs", "-o", "size=10000k", "tmpfs", disk.toString());
        try {
            assertThat(write(disk.resolve("data"), 9_500, 1)).isEqualTo("done\n");

            assertThatThrownBy(() -> write(disk.resolve("more"), 200, 60))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("had less than 0.4 MiB free");
            assertThat(Thread.interrupted()).isFalse();
        } finally {
            SystemPrograms.run("umount", "--lazy", disk.toString());
        }
    }

    private static String write(Path file, int sizeKib, int seconds) throws Exception {
        String script =
                "fallocate -l %dK %s; sleep %d; echo done".formatted(sizeKib, file, seconds);
        return SpaceGuard.run(file, () -> SystemPrograms.run("sh", "-ec", script));
    }
}
