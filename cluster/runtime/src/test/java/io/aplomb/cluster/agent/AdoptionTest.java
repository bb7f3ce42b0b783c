package io.aplomb.cluster.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.cluster.controller.AgentName;
import io.aplomb.cluster.controller.OperationResult;
import io.aplomb.cluster.controller.OperationResult.Status;
import io.aplomb.linux.ChildProcess;
import io.aplomb.linux.Descriptors;
import io.aplomb.linux.ProcessTable;
import io.aplomb.linux.Processes;
import io.aplomb.testkit.SlowTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how an executor takes over the resources of an earlier one. */
class AdoptionTest {

    private static final AgentName TOOL = new AgentName("ocf", "test", "tool");
    private static final AgentName PROCESS = new AgentName("aplomb", null, "Process");
    private static final Map<String, String> SLEEP = Map.of("command", "sleep 1000");
    private static final long HOUR_MS = 3_600_000;

    @TempDir Path home;
    private final List<ExecutorFixture> fixtures = new ArrayList<>();
    private ExecutorFixture first;

    /** The daemon that {@link #killedDaemon_leavesItsServices_andTheirExitIsNoticed} kills. */
    static final class Daemon {
        private Daemon() {}

        public static void main(String[] arguments) throws Exception {
            Path home = Path.of(arguments[0]);
            ExecutorFixture fixture = new ExecutorFixture(home, home.resolve("ocf"));
            fixture.run("a", PROCESS, "start", SLEEP);
            fixture.submit("a", PROCESS, "monitor", HOUR_MS, 20_000, SLEEP);
            fixture.next();
            fixture.submit("b", TOOL, "start", 0, 60_000, Map.of("gate", home + "/gate"));
            fixture.next();
        }
    }

    @BeforeEach
    void open() throws IOException {
        // With a gate, an operation waits until the saved state names it, and then for a line.
        ExecutorFixture.program(
                home.resolve("ocf/resource.d/test/tool"),
                """
                #!/bin/sh
                if [ -n "$OCF_RESKEY_gate" ]; then
                  until grep -qs "\\"pid\\":$$," "$HA_VARRUN/aplomb-executor.json"; do sleep 0.01; done
                  echo $$ >"$OCF_RESKEY_gate"
                  read -r line <"$OCF_RESKEY_gate.open"
                fi
                echo "$OCF_RESOURCE_INSTANCE $1${OCF_RESKEY_gate:+ slowly}" >>"$HA_RSCTMP/log"
                """);
        Descriptors.makePipe(home + "/gate", 0600);
        Descriptors.makePipe(home + "/gate.open", 0600);
        first = executor(new Devices());
    }

    @AfterEach
    void close() throws IOException {
        for (String resource : List.of("a", "b")) {
            for (int pid : MarkedProcesses.of(first.paths(), resource).keySet()) {
                Processes.signal(pid, ChildProcess.SIGKILL);
            }
        }
        fixtures.forEach(ExecutorFixture::close);
    }

    private ExecutorFixture executor(Devices devices) throws IOException {
        fixtures.add(new ExecutorFixture(home, home.resolve("ocf"), devices));
        return fixtures.getLast();
    }

    private ExecutorFixture adopt() throws IOException {
        ExecutorFixture next = executor(new Devices());
        assertThat(next.executor().adopt()).isTrue();
        return next;
    }

    private int awaitGatedAgent() throws IOException {
        return Integer.parseInt(Files.readString(home.resolve("gate")).strip());
    }

    private List<String> log() throws IOException {
        return Files.readAllLines(first.paths().temporary().resolve("log"));
    }

    private Path stateFile() {
        return first.paths().run().resolve("aplomb-executor.json");
    }

    @Test
    @SlowTest
    void adopt_restoresOrderRolesAndMonitors_withHigherCallIds() throws Exception {
        first.run("b", TOOL, "start", Map.of());
        first.run("a", TOOL, "start", Map.of());
        first.run("a", TOOL, "promote", Map.of());
        first.submit("b", TOOL, "monitor", HOUR_MS, 20_000, Map.of("x", "y"));
        OperationResult before = first.next();
        first.close();

        ExecutorFixture second = adopt();
        assertThat(second.held()).isEqualTo(first.held());
        assertThat(second.executor().held()).containsExactly("b", "a");
        OperationResult after = second.next();
        assertThat(after.request()).isEqualTo(before.request());
        assertThat(after.callId()).isGreaterThan(before.callId());
        assertThat(second.executor().stopAll(Set.of())).isEmpty();
        assertThat(second.released()).containsExactly("a", "b");
    }

    @Test
    @SlowTest
    void killedDaemon_leavesItsServices_andTheirExitIsNoticed() throws Exception {
        first.close();
        Process daemon =
                new ProcessBuilder(
                                ProcessHandle.current().info().command().orElseThrow(),
                                "--enable-native-access=ALL-UNNAMED",
                                "-XX:TieredStopAtLevel=1",
                                "-cp",
                                System.getProperty("java.class.path"),
                                Daemon.class.getName(),
                                home.toString())
                        .redirectErrorStream(true)
                        .redirectOutput(home.resolve("daemon.log").toFile())
                        .start();
        try {
            awaitGatedAgent();
        } finally {
            daemon.destroyForcibly().waitFor();
        }

        ExecutorFixture second = adopt();
        assertThat(second.next().succeeded()).isTrue();
        second.submit("b", TOOL, "start", 0, 20_000, Map.of());
        for (int pid : second.watched().getValue()) {
            assertThat(Processes.signal(pid, ChildProcess.SIGKILL)).isTrue();
        }
        assertThat(second.next().rc()).isEqualTo(Ocf.NOT_RUNNING);
        Files.writeString(home.resolve("gate.open"), "\n");
        assertThat(second.next().request().key()).isEqualTo("b_start_0");
        assertThat(log()).containsExactly("b start slowly", "b start");
    }

    @Test
    void agentOfTheEarlierDaemon_isKilledAtItsTimeout() throws Exception {
        first.submit("b", TOOL, "start", 0, 60_000, Map.of("gate", home + "/gate"));
        int agent = awaitGatedAgent();
        String state = Files.readString(stateFile());
        Files.writeString(stateFile(), state.replaceAll("(\"deadlineMs\":)\\d+", "$10"));
        ExecutorFixture second = adopt();
        assertThat(second.run("b", TOOL, "start", Map.of()).succeeded()).isTrue();
        assertThat(ProcessTable.running(agent)).isEmpty();
        assertThat(log()).containsExactly("b start");
    }

    @Test
    void fenceDevice_isRegisteredAgainBeforeItsMonitor() throws Exception {
        AgentName device = new AgentName("stonith", null, "fence_dummy");
        first.run("a", device, "start", Map.of());
        first.submit("a", device, "monitor", HOUR_MS, 20_000, Map.of());
        first.next();
        first.close();
        OperationResult result = adopt().next();
        assertThat(result.request().operation()).isEqualTo("monitor");
        assertThat(result.rc()).isZero();
    }

    @Test
    void earlierState_survivesAnIdleDaemon_andIsDiscardedByARequest() throws Exception {
        first.run("a", TOOL, "start", Map.of());
        first.close();
        executor(new Devices()).close();
        ExecutorFixture adopting = adopt();
        assertThat(adopting.executor().held()).containsExactly("a");
        adopting.close();
        ExecutorFixture fresh = executor(new Devices());
        assertThat(fresh.run("b", TOOL, "start", Map.of()).callId()).isEqualTo(2);
        fresh.close();
        assertThat(adopt().executor().held()).containsExactly("b");
    }

    @Test
    void unwritableState_failsNoOperation_andIsNotAdopted() throws Exception {
        Files.createDirectories(stateFile().resolve("obstacle"));
        assertThat(first.run("a", TOOL, "start", Map.of()).succeeded()).isTrue();
        assertThat(executor(new Devices()).executor().adopt()).isFalse();
    }

    @Test
    void stateOfThePreviousRelease_isAdopted() throws Exception {
        Files.writeString(
                stateFile(),
                """
                {"lastCallId": 41, "devices": [], "processes": [],
                 "held": [{"dependencies": [], "started": true, "promoted": true,
                   "call": {"resource": "a", "operation": "promote", "timeoutMs": 9000,
                     "agent": {"standard": "ocf", "provider": "test", "type": "tool"},
                     "parameters": {}}}],
                 "starts": [{"resource": "a", "operation": "start", "timeoutMs": 9000,
                   "agent": {"standard": "ocf", "provider": "test", "type": "tool"},
                   "parameters": {}}],
                 "recurring": [{"term": 3, "transition": 4, "step": 5, "resource": "a",
                   "agent": {"standard": "ocf", "provider": "test", "type": "tool"},
                   "operation": "monitor", "intervalMs": 60000, "timeoutMs": 9000,
                   "startDelayMs": 3600000, "parameters": {}, "expectedRc": 0, "digest": "d"}]}
                """);
        ExecutorFixture second = adopt();
        assertThat(second.executor().held()).containsExactly("a");
        OperationResult result = second.next();
        assertThat(result.request().key()).isEqualTo("a_monitor_60000");
        assertThat(result.callId()).isEqualTo(42);
    }

    @Test
    void stopAll_leavesTheExceptionsUntouched() throws Exception {
        first.run("a", TOOL, "start", Map.of());
        first.run("b", TOOL, "start", Map.of());
        assertThat(first.executor().stopAll(Set.of("b"))).isEmpty();
        assertThat(log()).containsExactly("a start", "b start", "a stop");
        assertThat(first.executor().held()).containsExactly("b");
    }

    @Test
    void cancelAll_endsEveryOperation_andStopsNothing() throws Exception {
        first.run("a", TOOL, "start", Map.of());
        first.submit("a", TOOL, "monitor", HOUR_MS, 20_000, Map.of());
        first.next();
        first.submit("b", TOOL, "start", 0, 60_000, Map.of("gate", home + "/gate"));
        first.submit("b", TOOL, "promote", 0, 60_000, Map.of());
        int agent = awaitGatedAgent();
        first.executor().cancelAll();
        for (int i = 0; i < 3; i++) {
            assertThat(first.next().status()).isEqualTo(Status.CANCELLED);
        }
        assertThat(ProcessTable.running(agent)).isEmpty();
        assertThat(log()).containsExactly("a start", "a monitor");
        assertThat(first.executor().held()).containsExactly("a", "b");
    }

    private static final class Devices implements FenceRegistry {
        private final Set<String> names = ConcurrentHashMap.newKeySet();

        @Override
        public AgentResult register(
                String name, String agent, Map<String, String> parameters, long timeoutMs) {
            names.add(name);
            return AgentResult.of(Ocf.SUCCESS);
        }

        @Override
        public void unregister(String name) {
            names.remove(name);
        }

        @Override
        public boolean isRegistered(String name) {
            return names.contains(name);
        }

        @Override
        public AgentResult monitor(String name, long timeoutMs) {
            return AgentResult.of(Ocf.SUCCESS);
        }
    }
}
