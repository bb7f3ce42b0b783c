package io.aplomb.balancer.service.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.linux.ProcessTable;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.SlowTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests signals and daemon mode with real processes and a scripted engine. */
class ProxyProcessTest {
    @TempDir private Path directory;

    @BeforeEach
    void configuration() throws IOException {
        Files.writeString(directory.resolve("a.cfg"), "");
    }

    @ParameterizedTest
    @ValueSource(strings = {"INT", "TERM", "USR1"})
    void signal_thatEnds_givesExitCodeZero(String signal) throws Exception {
        Process proxy = start("serve", "-db", "-f", "a.cfg", "-p", "proxy.pid");
        awaitPid("proxy.pid");

        kill(signal, proxy.pid());
        assertThat(proxy.waitFor()).isZero();
    }

    @Test
    void signal_ignoredByTheParent_isStillHandled() throws Exception {
        Process proxy =
                startInShell(
                        "trap '' INT HUP; exec \"$@\"",
                        "serve",
                        "-db",
                        "-f",
                        "a.cfg",
                        "-p",
                        "proxy.pid");
        awaitPid("proxy.pid");
        kill("INT", proxy.pid());
        assertThat(proxy.waitFor()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"HUP", "USR2"})
    void signal_thatReloads_leavesTheProxyRunning(String signal) throws Exception {
        Process proxy = start("serve", "-db", "-f", "a.cfg", "-p", "proxy.pid");
        awaitPid("proxy.pid");
        kill(signal, proxy.pid());
        var lines = proxy.errorReader(StandardCharsets.UTF_8);
        String line = lines.readLine();
        while (line != null && !line.contains("[x.cfg:3] nonsense")) {
            line = lines.readLine();
        }
        assertThat(line).isNotNull();
        assertThat(proxy.isAlive()).isTrue();
        kill("TERM", proxy.pid());
        assertThat(proxy.waitFor()).isZero();
    }

    @Test
    void daemon_byOption_servesInItsOwnSessionWithInheritedDescriptors() throws Exception {
        Process parent =
                startInShell(
                        "exec \"$@\" 9< a.cfg", "serve", "-D", "-f", "a.cfg", "-p", "proxy.pid");
        assertThat(parent.waitFor()).isZero();
        long pid = awaitPid("proxy.pid");
        ProcessHandle daemon = ProcessHandle.of(pid).orElseThrow();
        try {
            assertThat(pid).isNotEqualTo(parent.pid());
            assertThat(session(pid)).isEqualTo(pid);
            assertThat(link(pid, "9")).isEqualTo(directory.resolve("a.cfg").toString());
            for (String stream : List.of("0", "1", "2")) {
                assertThat(link(pid, stream)).isEqualTo("/dev/null");
            }
        } finally {
            kill("TERM", pid);
        }
        Polling.await(
                "the exit",
                () -> ProcessTable.running((int) daemon.pid()).isEmpty(),
                daemon::toString);
    }

    @SlowTest
    @Test
    void daemon_byConfiguration_staysInTheForegroundWithDb() throws Exception {
        Process parent = start("daemon", "-f", "a.cfg");
        assertThat(parent.waitFor()).isZero();
        long pid = awaitPid("configured.pid");
        kill("TERM", pid);
        Files.delete(directory.resolve("configured.pid"));

        Process foreground = start("daemon", "-db", "-f", "a.cfg");
        assertThat(awaitPid("configured.pid")).isEqualTo(foreground.pid());
        kill("TERM", foreground.pid());
        assertThat(foreground.waitFor()).isZero();
    }

    @Test
    void daemon_thatCannotStart_failsTheParentAndPrintsWhy() throws Exception {
        Process parent = start("fail", "-D", "-f", "a.cfg", "-p", "proxy.pid");
        String output = new String(parent.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(parent.waitFor()).isEqualTo(1);
        assertThat(output).contains("cannot bind socket");
        assertThat(directory.resolve("proxy.pid")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({"INT, 130", "TERM, 143"})
    void signal_thatEndsAMaster_isInItsExitCode(String signal, int code) throws Exception {
        Process proxy = start("serve", "-W", "-f", "a.cfg", "-p", "proxy.pid");
        kill(signal, awaitPid("proxy.pid"));
        assertThat(proxy.waitFor()).isEqualTo(code);
    }

    private Process start(String... arguments) throws IOException {
        return startInShell("exec \"$@\"", arguments);
    }

    private Process startInShell(String script, String... arguments) throws IOException {
        List<String> command =
                new ArrayList<>(
                        List.of(
                                "/bin/sh",
                                "-c",
                                script,
                                "sh",
                                ProcessHandle.current().info().command().orElseThrow(),
                                "-XX:TieredStopAtLevel=1",
                                "-Xshare:auto",
                                "--enable-native-access=ALL-UNNAMED",
                                "-cp",
                                System.getProperty("java.class.path"),
                                ScriptedMain.class.getName()));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command).directory(directory.toFile()).start();
    }

    private long awaitPid(String name) throws Exception {
        Path file = directory.resolve(name);
        Polling.await("the PID file", () -> file.toFile().length() > 0, file::toString);
        return Long.parseLong(Files.readString(file).strip());
    }

    private static void kill(String signal, long pid) throws Exception {
        assertThat(
                        new ProcessBuilder("/bin/sh", "-c", "kill -s " + signal + " " + pid)
                                .start()
                                .waitFor())
                .isZero();
    }

    private static long session(long pid) throws IOException {
        String stat = Files.readString(Path.of("/proc/" + pid + "/stat"));
        String[] afterName = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
        return Long.parseLong(afterName[3]);
    }

    private static String link(long pid, String fd) throws IOException {
        return Files.readSymbolicLink(Path.of("/proc/" + pid + "/fd/" + fd)).toString();
    }
}
