package io.aplomb.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CommandLineProgramTest {
    private final List<List<String>> proxied = new ArrayList<>();
    private final List<List<String>> virtual = new ArrayList<>();
    private final List<List<String>> simulated = new ArrayList<>();
    private final List<List<String>> resources = new ArrayList<>();
    private final List<String> daemons = new ArrayList<>();
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @Test
    void argumentsAfterProxy_arePassedUnchanged() {
        assertThat(
                        run(
                                "proxy",
                                "-db",
                                "-f",
                                "@file",
                                "--",
                                "--help",
                                "",
                                "two words",
                                "--log-format"))
                .isEqualTo(42);
        assertThat(proxied)
                .containsExactly(
                        List.of(
                                "-db",
                                "-f",
                                "@file",
                                "--",
                                "--help",
                                "",
                                "two words",
                                "--log-format"));
    }

    @Test
    void rootOptions_mayPrecedeProxy() {
        assertThat(run("--log-format", "human", "proxy", "-c")).isEqualTo(42);
        assertThat(run("--log-format=HUMAN", "proxy", "-c")).isEqualTo(42);
        assertThat(proxied).containsExactly(List.of("-c"), List.of("-c"));
    }

    @Test
    void invalidArguments_giveExitCodeOneAndTheUsage() {
        assertThat(run("serve")).isEqualTo(1);
        assertThat(run()).isEqualTo(1);
        assertThat(run("--log-format", "xml", "proxy")).isEqualTo(1);
        assertThat(text(err)).contains("Usage: aplomb", "proxy", "completion");
        assertThat(proxied).isEmpty();
    }

    @Test
    void version_isThatOfTheBuild() {
        assertThat(run("version")).isZero();
        assertThat(text(out)).matches("aplomb [0-9]+\\.[0-9]+\\.[0-9]+.*\n");
    }

    @Test
    void help_fitsOnOneScreen_andNamesEveryCommand() {
        assertThat(run("help", "all")).isZero();
        List<String> commands =
                text(out)
                        .lines()
                        .filter(line -> line.matches("  [a-z].*"))
                        .map(line -> line.strip().replaceFirst(" .*", ""))
                        .toList();
        assertThat(commands).contains("proxy", "daemon", "lab");
        out.reset();
        assertThat(run("--help")).isZero();
        assertThat(text(out).lines())
                .hasSizeLessThanOrEqualTo(23)
                .allMatch(line -> line.length() <= 80);
        assertThat(text(out).split("\\s+", -1)).containsAll(commands);
    }

    @Test
    void help_groupsEveryCommand_andBeginsWithThePlatform() {
        PrintStream both = new PrintStream(out, true, StandardCharsets.UTF_8);
        assertThat(Main.run(new String[] {"--help"}, Map.of(), both, both)).isZero();
        assertThat(text(out))
                .containsPattern("Commands:\\s+Build a whole platform")
                .containsPattern("Protect data +db volume mirror backup site")
                .doesNotContain("Other");
    }

    @Test
    void help_existsForNestedSubcommands() {
        assertThat(run("lab", "logs", "--help")).isZero();
        assertThat(text(out)).contains("Usage: aplomb lab logs", "--follow");
    }

    @Test
    void help_ofProxy_listsHaproxysOptions() {
        assertThat(run("proxy", "--help")).isZero();
        assertThat(text(out)).contains("Usage: aplomb proxy", "-f FILE|DIR", "-db", "-sf PID...");
        assertThat(proxied).isEmpty();
    }

    @Test
    void vrrp_getsItsArgumentsUnchanged() {
        assertThat(run("--log-format", "json", "vrrp", "-nl", "-f", "x")).isEqualTo(43);
        assertThat(virtual).containsExactly(List.of("-nl", "-f", "x"));
    }

    @Test
    void simulate_getsItsArgumentsUnchanged() {
        assertThat(run("simulate", "-Sx", "cib.xml")).isEqualTo(44);
        assertThat(simulated).containsExactly(List.of("-Sx", "cib.xml"));
    }

    @Test
    void resource_getsItsArgumentsUnchanged() {
        assertThat(run("resource", "create", "vip", "-f", "x", "--force")).isEqualTo(45);
        assertThat(resources).containsExactly(List.of("create", "vip", "-f", "x", "--force"));
    }

    @Test
    void daemon_takesItsDirectory() {
        assertThat(run("daemon", "--state", "/x")).isEqualTo(46);
        assertThat(run("daemon")).isEqualTo(46);
        assertThat(daemons).containsExactly("/x", "");
    }

    @Test
    void completion_knowsCommandsAndOptions() {
        assertThat(run("completion", "bash")).isZero();
        assertThat(text(out))
                .startsWith("#!/usr/bin/env bash")
                .contains("proxy", "completion", "--log-format", "-db")
                .containsPattern("'aplomb lab logs'\\) .* --follow");
        assertThat(run("completion", "fish")).isEqualTo(1);
    }

    private int run(String... arguments) {
        var program =
                new CommandLineProgram(
                        Map.of(
                                "proxy",
                                proxyArguments -> {
                                    proxied.add(List.copyOf(proxyArguments));
                                    return 42;
                                },
                                "vrrp",
                                vrrpArguments -> {
                                    virtual.add(List.copyOf(vrrpArguments));
                                    return 43;
                                },
                                "simulate",
                                simulateArguments -> {
                                    simulated.add(List.copyOf(simulateArguments));
                                    return 44;
                                },
                                "resource",
                                resourceArguments -> {
                                    resources.add(List.copyOf(resourceArguments));
                                    return 45;
                                }),
                        command -> {
                            daemons.add(command.value("--state", ""));
                            return 46;
                        },
                        new PrintStream(out, true, StandardCharsets.UTF_8),
                        new PrintStream(err, true, StandardCharsets.UTF_8));
        return program.run(arguments);
    }

    private static String text(ByteArrayOutputStream stream) {
        return stream.toString(StandardCharsets.UTF_8);
    }
}
