package io.aplomb.cluster.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.cluster.controller.AgentName;
import io.aplomb.cluster.controller.OperationResult;
import io.aplomb.cluster.controller.OperationResult.Status;
import io.aplomb.cluster.watchdog.StopStep;
import io.aplomb.cluster.watchdog.TargetProcesses;
import io.aplomb.linux.ChildProcess;
import io.aplomb.linux.ProcessTable;
import io.aplomb.linux.Processes;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.SlowTest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code aplomb:Process}. */
class ProcessAgentTest {

    private static final AgentName NAME = new AgentName("aplomb", null, "Process");

    @TempDir Path home;
    private ExecutorFixture fixture;

    @BeforeEach
    void open() throws IOException {
        fixture = new ExecutorFixture(home, home.resolve("ocf"));
    }

    @AfterEach
    void close() throws IOException {
        fixture.close();
        for (int pid : MarkedProcesses.of(fixture.paths(), "p").keySet()) {
            boolean _ = Processes.signal(pid, ChildProcess.SIGKILL);
        }
    }

    private OperationResult run(String operation, Map<String, String> parameters)
            throws InterruptedException {
        return fixture.run("p", NAME, operation, parameters);
    }

    private int pid() throws IOException {
        return new ProcessRecord(fixture.paths(), "p").running().orElseThrow().pid();
    }

    private static Set<Integer> pids(StopStep.Target target) {
        try {
            return TargetProcesses.of(List.of(target));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    @Test
    void recordOfAProcessWhoseIdWasReused_selectsNothing() throws Exception {
        Process other = new ProcessBuilder("sleep", "1000").start();
        try {
            long start = ProcessTable.status((int) other.pid()).orElseThrow().startTicks();
            Path file = home.resolve("record");
            Files.writeString(file, other.pid() + "\n" + start + "\n");
            assertThat(pids(new StopStep.PidFile(file.toString())))
                    .containsExactly((int) other.pid());
            Files.writeString(file, other.pid() + "\n" + (start - 1) + "\n");
            assertThat(pids(new StopStep.PidFile(file.toString()))).isEmpty();
        } finally {
            other.destroyForcibly();
        }
    }

    @Test
    void process_startsStopsAndIsFoundAgain() throws Exception {
        Map<String, String> parameters =
                Map.of(
                        "command",
                        "sleep 1000",
                        "directory",
                        home.toString(),
                        "environment",
                        "A=1 'B=two words'",
                        "pidfile",
                        home.resolve("p.pid").toString());
        assertThat(run("monitor", parameters).rc()).isEqualTo(Ocf.NOT_RUNNING);
        assertThat(run("start", parameters).succeeded()).isTrue();
        int pid = pid();
        assertThat(ProcessTable.find(pid).orElseThrow().commandLine())
                .containsExactly("sleep", "1000");
        assertThat(ProcessTable.environment(pid)).contains("A=1", "B=two words", "LANG=C.UTF-8");
        assertThat(Files.readString(home.resolve("p.pid"))).isEqualTo(pid + "\n");
        assertThat(Files.readSymbolicLink(Path.of("/proc/" + pid + "/cwd"))).isEqualTo(home);
        assertThat(fixture.hold("p").stop().getFirst())
                .isInstanceOfSatisfying(
                        StopStep.Kill.class,
                        kill -> assertThat(pids(kill.target())).containsExactly(pid));
        try (ExecutorFixture successor = new ExecutorFixture(home, home.resolve("ocf"))) {
            assertThat(successor.run("p", NAME, "monitor", parameters).rc()).isZero();
        }
        assertThat(run("start", parameters).succeeded()).as("again").isTrue();
        assertThat(pid()).isEqualTo(pid);
        assertThat(run("stop", parameters).succeeded()).isTrue();
        assertThat(ProcessTable.find(pid)).isEmpty();
        assertThat(run("monitor", parameters).rc()).isEqualTo(Ocf.NOT_RUNNING);
        assertThat(run("stop", parameters).succeeded()).as("again").isTrue();
    }

    @Test
    void processThatDies_isReportedImmediately_withItsExitReason() throws Exception {
        Map<String, String> parameters = Map.of("command", "sleep 1000");
        run("start", parameters);
        fixture.submit("p", NAME, "monitor", 3_600_000, 20_000, parameters);
        assertThat(fixture.next().rc()).isZero();
        assertThat(fixture.watched()).isEqualTo(Map.entry("p", Set.of(pid())));
        assertThat(Processes.signal(pid(), ChildProcess.SIGKILL)).isTrue();
        OperationResult failed = fixture.next();
        assertThat(failed.rc()).isEqualTo(Ocf.NOT_RUNNING);
        assertThat(failed.exitReason()).isEqualTo("the process was terminated by signal 9");
    }

    @Test
    @SlowTest
    void stop_killsDescendants_evenInOtherSessionsOrIgnoringSignals() throws Exception {
        Path ready = home.resolve("ready");
        String script =
                "trap '' TERM; setsid sleep 1000 & sleep 1000 & touch "
                        + ready
                        + "; while :; do sleep 1; done";
        Map<String, String> parameters =
                Map.of("command", script, "health", "test -e " + ready, "log", "/dev/null");
        assertThat(run("start", parameters).succeeded()).isTrue();
        Polling.await(
                "three processes",
                () -> MarkedProcesses.of(fixture.paths(), "p").size() >= 3,
                () -> MarkedProcesses.of(fixture.paths(), "p").toString());
        // Only the last quarter of the timeout is left for finding and killing the processes.
        fixture.submit("p", NAME, "stop", 0, OperationSchedule.DEFAULT_TIMEOUT_MS, parameters);
        OperationResult stopped = fixture.next();
        assertThat(stopped.succeeded()).as(stopped.toString()).isTrue();
        assertThat(MarkedProcesses.of(fixture.paths(), "p")).isEmpty();
        assertThat(new ForcedStop(fixture.paths(), "p").consume()).isTrue();
    }

    /**
     * Starts a command that runs {@link SlowProgram}, stops it, and returns that program's notes.
     */
    private String stopSlowProgram(String command, long timeoutMs) throws Exception {
        SlowProgram program = new SlowProgram(home);
        Map<String, String> parameters = Map.of("command", command, "directory", home.toString());
        assertThat(run("start", parameters).succeeded()).isTrue();
        program.awaitStart();
        fixture.submit("p", NAME, "stop", 0, timeoutMs, parameters);
        assertThat(fixture.next().succeeded()).isTrue();
        assertThat(MarkedProcesses.of(fixture.paths(), "p")).isEmpty();
        return program.notes();
    }

    /** A stop that used up half of its time would exceed the timeout of the test. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "./slow",
                "./slow $PWD; :",
                "sh -c './slow; :' | cat",
                // As npm does, a wrapper passes the signal to a shell.
                "trap 'kill $!; wait; exit' TERM; sh -c './slow; :' & wait",
                "trap 'kill $!; wait; exit' TERM; ./slow & wait",
                "trap 'kill $!; exit' TERM; ./slow & wait",
                "(setsid ./slow &); exec sleep 1000",
                "(trap '' TERM; exec sleep 1000) & ./slow; :"
            })
    @SlowTest
    void stop_givesTheProgramOneSignalAndItsTime_behindAnyWrapper(String command) throws Exception {
        assertThat(stopSlowProgram(command, 600_000)).isEqualTo(SlowProgram.CLEAN_EXIT);
    }

    @Test
    @SlowTest
    void stop_reachesTheProgram_ifItsWrapperHandlesTheSignalAndExits() throws Exception {
        assertThat(
                        stopSlowProgram(
                                "trap exit TERM; ./slow & wait",
                                OperationSchedule.DEFAULT_TIMEOUT_MS))
                .isEqualTo(SlowProgram.CLEAN_EXIT);
    }

    @Test
    void relativeProgram_isFoundInItsDirectory() throws Exception {
        Map<String, String> parameters =
                Map.of("command", "bin/tail -f /dev/null", "directory", "/usr");
        assertThat(run("start", parameters).succeeded()).isTrue();
        assertThat(run("stop", parameters).succeeded()).isTrue();
        assertThat(new ForcedStop(fixture.paths(), "p").consume()).isFalse();
    }

    @Test
    void processThatExitsImmediately_failsTheStart() throws Exception {
        // Without a health check, the start succeeds if a busy machine delays the exit by 50 ms.
        Map<String, String> parameters =
                Map.of("command", "sh -c 'echo oops; exit 3'", "health", "false");
        OperationResult result = run("start", parameters);
        assertThat(result.rc()).isEqualTo(Ocf.GENERIC_ERROR);
        assertThat(result.exitReason()).isEqualTo("the process exited with status 3");
        assertThat(Files.readString(fixture.paths().state().resolve("agent-logs/p.log")))
                .isEqualTo("oops\n");
    }

    @Test
    @SlowTest
    void processThatNeverBecomesHealthy_timesOut_andIsStopped() throws Exception {
        Map<String, String> parameters = new HashMap<>();
        parameters.put("command", "sleep 1000");
        parameters.put("health", "sh -c 'echo not yet; exit 1'");
        fixture.submit("p", NAME, "start", 0, 2_500, parameters);
        assertThat(fixture.next().status()).isEqualTo(Status.TIMEOUT);
        OperationResult monitor = run("monitor", parameters);
        assertThat(monitor.rc()).isEqualTo(Ocf.GENERIC_ERROR);
        assertThat(monitor.exitReason()).isEqualTo("not healthy: not yet");
        assertThat(run("stop", parameters).succeeded()).isTrue();
        assertThat(MarkedProcesses.of(fixture.paths(), "p")).isEmpty();
    }

    @Test
    void invalidConfiguration_isRefused() throws Exception {
        assertThat(run("start", Map.of()).rc()).isEqualTo(Ocf.NOT_CONFIGURED);
        assertThat(run("start", Map.of("command", "no-such-program-here")).rc())
                .isEqualTo(Ocf.NOT_INSTALLED);
        assertThat(run("start", Map.of("command", "/etc/passwd")).exitReason())
                .contains("is not executable");
        assertThat(run("start", Map.of("command", "sleep 9", "user", "no-such-user")).exitReason())
                .isEqualTo("there is no user no-such-user");
        assertThat(run("start", Map.of("command", "sleep 9", "stop_signal", "XYZ")).rc())
                .isEqualTo(Ocf.NOT_CONFIGURED);
    }
}
