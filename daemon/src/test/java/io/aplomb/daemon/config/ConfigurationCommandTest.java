package io.aplomb.daemon.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class ConfigurationCommandTest {
    @TempDir private Path directory;

    private final InstantSource clock = () -> Instant.ofEpochSecond(1_800_000_000);
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private FakeMachine first;
    private FakeMachine second;

    @BeforeEach
    void machines() throws IOException {
        first = new FakeMachine("lb1", directory.resolve("lb1"), clock);
        second = new FakeMachine("lb2", directory.resolve("lb2"), clock);
    }

    @Test
    void changesAndRollBack_appearInHistoryAndDiff() throws IOException {
        String fresh = file("fresh.cfg", "old\nand a line\n");

        assertThat(run("check", fresh)).isZero();
        assertThat(output()).startsWith("lb1 would take it.\n--- ").endsWith(" old\n+and a line\n");

        assertThat(run("apply", fresh, "--on", "lb1,lb2", "-m", "one line more")).isZero();
        assertThat(output()).isEqualTo("In force on lb1, lb2.\n");
        assertThat(second.running).isEqualTo("old\nand a line\n");

        assertThat(run("diff", "--on", "lb2")).isZero();
        assertThat(output()).endsWith("@@ -1,1 +1,2 @@\n old\n+and a line\n");

        assertThat(run("roll-back", "1", "--on", "lb1", "--on", "lb2")).isZero();
        assertThat(output()).isEqualTo("In force on lb1, lb2.\n");
        assertThat(first.running).isEqualTo("old\n");

        assertThat(run("history")).isZero();
        assertThat(output().lines().map(line -> line.replaceAll("20..-..-.. ..:..:..", "TIME")))
                .containsExactly(
                        "VERSION  SINCE                BY    WHY",
                        "3        TIME  anna  back to version 1",
                        "2        TIME  anna  one line more",
                        "1        TIME  -");
        assertThat(run("show", "2")).isZero();
        assertThat(output()).isEqualTo("old\nand a line\n");
    }

    @Test
    void list_hasAllMachines() {
        assertThat(run("list")).isZero();
        assertThat(output().lines().map(line -> line.substring(0, 20)))
                .containsExactly(
                        "MACHINE  NAME       ", "lb1      haproxy.cfg", "lb2      haproxy.cfg");
    }

    @Test
    void refusal_givesExitCodeOneAndTheReason() throws IOException {
        second.refuses = true;
        assertThat(run("apply", file("x.cfg", "bad\n"), "--on", "lb1,lb2")).isEqualTo(1);
        assertThat(err.toString(StandardCharsets.UTF_8))
                .contains("Nothing was changed. lb2 refuses it:\nhaproxy.cfg:1:1: error: bad");
        assertThat(first.reloads).isZero();
    }

    @Test
    void unknownNames_errorListsTheValidOnes() {
        assertThat(run("show", "nginx.conf")).isEqualTo(1);
        assertThat(run("show", "--on", "lb9")).isEqualTo(1);
        assertThat(run("show", "17")).isEqualTo(1);
        assertThat(run("apply", directory.resolve("none").toString())).isEqualTo(1);
        assertThat(err.toString(StandardCharsets.UTF_8).lines())
                .containsExactly(
                        "aplomb configuration: lb1 has no 'nginx.conf'; there are: haproxy.cfg",
                        "aplomb configuration: there is no machine 'lb9'; there are: lb1, lb2",
                        "aplomb configuration: there is no version 17; there are 1 to 1",
                        "aplomb configuration: "
                                + directory.resolve("none")
                                + ": there is no such file");
    }

    private String file(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text).toString();
    }

    private String output() {
        String text = out.toString(StandardCharsets.UTF_8);
        out.reset();
        return text;
    }

    private int run(String... arguments) {
        ConfigDocuments documents =
                new ConfigDocuments(
                        () -> List.of(first.machine(), second.machine()), _ -> {}, clock::millis);
        return new ConfigurationCommand(
                        documents,
                        "anna",
                        new ByteArrayInputStream(new byte[0]),
                        new PrintStream(out, true, StandardCharsets.UTF_8),
                        new PrintStream(err, true, StandardCharsets.UTF_8))
                .run(new CommandLine(ConfigurationCommand.spec()).parseArgs(arguments));
    }
}
