package io.aplomb.host.control;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which files a privileged reader accepts as the configuration of a process. */
final class ProcessRegistryTest {
    @TempDir Path directory;

    @Test
    void entry_coversOnlyRegisteredFilesWhileTheProcessRuns() throws Exception {
        Process process = new ProcessBuilder("cat").start();
        try {
            register(process.pid());

            assertThat(covered("/example/a.conf")).isTrue();
            assertThat(covered("/example/conf.d/b.cfg")).isTrue();
            assertThat(covered("/example/conf.d/key.pem")).isFalse();
            assertThat(covered("/example/conf.d/../b.cfg")).isFalse();
        } finally {
            process.destroyForcibly().waitFor();
        }
        assertThat(covered("/example/a.conf")).isFalse();
    }

    @Test
    void directoryThatOthersMayWrite_isIgnored() throws Exception {
        register(ProcessHandle.current().pid());
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxrwxrwx"));

        assertThat(covered("/example/a.conf")).isFalse();
    }

    private void register(long pid) {
        ProcessRegistry.register(
                environment(),
                "proxy",
                (int) pid,
                List.of(Path.of("/example/a.conf"), Path.of("/example/conf.d")));
    }

    private boolean covered(String file) {
        return ProcessRegistry.entries(environment()).stream()
                .anyMatch(entry -> entry.covers(Path.of(file)));
    }

    private Map<String, String> environment() {
        return Map.of(RuntimeDirectory.VARIABLE, directory.toString());
    }
}
