package io.aplomb.doctor.gather;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.SystemTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DeletedLibrariesTest {
    @Test
    @SystemTest
    void read_afterTheCodeOfAProcessIsDeleted_namesBoth(@TempDir Path directory) throws Exception {
        Path program = Files.createDirectory(directory.toRealPath().resolve("a b")).resolve("cat");
        // Another process copies it, because a child of this one could inherit the open file.
        new ProcessBuilder("cp", RequiredTool.path("cat").toString(), program.toString())
                .start()
                .waitFor();
        Process server = new ProcessBuilder(program.toString()).start();
        List<String> installed = List.of(directory.toRealPath().toString());
        try {
            assertThat(DeletedLibraries.read(pid -> pid == server.pid(), installed)).isEmpty();

            Files.delete(program);

            assertThat(DeletedLibraries.read(pid -> pid == server.pid(), installed))
                    .isEqualTo(Map.of("cat", Set.of(program.toString())));
            assertThat(DeletedLibraries.read(pid -> pid == server.pid(), List.of("/elsewhere/")))
                    .isEmpty();
        } finally {
            server.destroyForcibly();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "0::/system.slice/aplomb.service, true",
        "0::/system.slice/aplomb.service/aplomb-web, true",
        "0::/system.slice/aplomb-limits-web-12345678.service/aplomb-web, true",
        "0::/system.slice/aplomb-other.service, false",
        "0::/user.slice/user-1000.slice/user@1000.service/app.slice/aplomb.service, false"
    })
    void isOwnUnit_acceptsTheServiceAndTheUnitsWithLimits(String group, boolean own) {
        assertThat(DeletedLibraries.isOwnUnit(group + "\n")).isEqualTo(own);
    }
}
