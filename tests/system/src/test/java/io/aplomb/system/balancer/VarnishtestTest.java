package io.aplomb.system.balancer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.system.Launcher;
import io.aplomb.system.RunsConcurrently;
import io.aplomb.testkit.ProjectDirectory;
import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.SystemTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the cases in src/test/varnish with Debian's varnishtest. They must hold for a link named
 * {@code varnishd} to Aplomb, and for varnishd itself, except the one that uses {@code aplomb
 * cache}.
 */
@SystemTest
@RunsConcurrently
class VarnishtestTest {
    @TempDir Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"management", "protocols", "vcl", "background", "restart"})
    void aplomb_case_passes(String name) throws Exception {
        Files.createSymbolicLink(directory.resolve("varnishd"), Launcher.built());
        run(name);
    }

    @ParameterizedTest
    @ValueSource(strings = {"management", "protocols", "vcl", "background"})
    void varnishd_case_passes(String name) throws Exception {
        String script =
                "#!/bin/sh\nexec "
                        + RequiredTool.path("varnishd")
                        + " \"$@\" -p 'cc_command=exec gcc -O0 -fpic -shared -o %o %s'\n";
        Files.setPosixFilePermissions(
                Files.writeString(directory.resolve("varnishd"), script),
                PosixFilePermissions.fromString("rwx------"));
        run(name);
    }

    private void run(String name) throws Exception {
        Path file =
                ProjectDirectory.root().resolve("tests/system/src/test/varnish/" + name + ".vtc");
        ProcessBuilder builder =
                new ProcessBuilder(
                                RequiredTool.path("varnishtest").toString(),
                                "-b",
                                "16m",
                                "-t",
                                "240",
                                file.toString())
                        .redirectErrorStream(true);
        builder.environment()
                .merge("PATH", directory.toString(), (rest, first) -> first + ":" + rest);
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), ISO_8859_1);

        assertThat(process.waitFor()).as(output).isZero();
    }
}
