package io.aplomb.lab.cli;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the directory of a killed program is removed. */
final class SweptDirectoryTest {
    private static final int LIMIT_S = 60;
    private static final int KILLED = 137;

    @TempDir private Path above;

    @Test
    void directory_ofAKilledProgramWithClosedOutput_isRemoved() throws Exception {
        Path directory = above.resolve("swept");
        List<String> program = List.of("sh", "-c", "echo ready; read word; kill -9 $$");
        Process process = new ProcessBuilder(ScopedDirectory.command(directory, program)).start();
        try (var out = process.inputReader();
                var err = process.errorReader()) {
            assertThat(out.readLine()).isEqualTo("ready");
            assertThat(directory).isDirectory();
            assertThat(err.ready()).isFalse();
        }
        try (var in = process.outputWriter()) {
            in.write("now\n");
        }
        assertThat(process.waitFor(LIMIT_S, SECONDS)).isTrue();
        assertThat(directory).doesNotExist();
        assertThat(process.exitValue()).isEqualTo(KILLED);
    }
}
