package io.aplomb.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.Executables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the report of what a host lacks for a lab. */
final class HostSupportTest {
    @TempDir private Path directory;

    @Test
    void missingPrograms_areNamedWithTheirPackages() throws IOException {
        for (String present :
                List.of("find", "grep", "hostname", "mount", "sed", "setsid", "unshare")) {
            Executables.make(Files.createFile(directory.resolve(present)));
        }

        assertThat(HostSupport.missingPrograms(directory.toString()))
                .containsExactly(
                        "ip is not installed; install the package iproute2",
                        "nsenter is not installed; install the package util-linux");
    }
}
