package io.aplomb.cache.vcl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.SystemTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the verdicts of programs.txt against varnishd's compiler. */
@SystemTest
class VarnishdVerdictTest {
    @TempDir Path directory;

    @Test
    void varnishd_eachExample_hasTheSameVerdict() throws Exception {
        List<String> different = new ArrayList<>();
        for (CompilerTest.Example example : CompilerTest.examples()) {
            Path file = Files.writeString(directory.resolve("main.vcl"), example.program());
            // A C compiler that fails at once saves time, and is only reached by valid programs.
            Process varnishd =
                    new ProcessBuilder(
                                    RequiredTool.path("varnishd").toString(),
                                    "-j",
                                    "none",
                                    "-C",
                                    "-n",
                                    directory.resolve("work").toString(),
                                    "-p",
                                    "cc_command=false",
                                    "-f",
                                    file.toString())
                            .redirectErrorStream(true)
                            .start();
            String output = new String(varnishd.getInputStream().readAllBytes(), ISO_8859_1);
            varnishd.waitFor();
            if (!output.contains(
                    example.error().isEmpty()
                            ? "Running C-compiler failed"
                            : "Running VCC-compiler failed")) {
                different.add(example.program() + output.lines().limit(8).toList());
            }
        }
        assertThat(different).isEmpty();
    }
}
