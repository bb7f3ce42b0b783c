package io.aplomb.platform.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.host.process.SystemPrograms;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the archive that installs Aplomb on a machine. */
class InstallationTest {
    @TempDir private Path prefix;

    @ParameterizedTest
    @ValueSource(strings = {"000", "077"})
    void archive_ofFilesWithAnyUmask_isReadableByAllAndWritableByItsOwner(String umask)
            throws Exception {
        String script =
                """
            cd %s; umask %s; mkdir -p lib/aplomb lib/systemd/system lib/sysusers.d
            touch lib/aplomb/aplomb lib/systemd/system/aplomb.service lib/sysusers.d/aplomb.conf
            chmod +x,g+s lib/aplomb lib/aplomb/aplomb
            "$@" | tar -tvzf - | cut -c 1-10
            """
                        .formatted(prefix, umask);
        List<String> command = new ArrayList<>(List.of("sh", "-ec", script, "sh"));
        command.addAll(Installation.packCommand(prefix));

        assertThat(SystemPrograms.run(command.toArray(String[]::new)).lines())
                .containsExactly("drwxr-xr-x", "-rwxr-xr-x", "-rw-r--r--", "-rw-r--r--");
    }
}
