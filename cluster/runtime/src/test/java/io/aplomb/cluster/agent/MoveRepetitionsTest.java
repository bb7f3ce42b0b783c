package io.aplomb.cluster.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.cluster.controller.AgentName;
import io.aplomb.cluster.secret.SecretExpansion;
import io.aplomb.testkit.Polling;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MoveRepetitionsTest {
    @TempDir Path directory;
    private final AtomicLong nowS = new AtomicLong();
    private final AtomicBoolean hasAddress = new AtomicBoolean(true);
    private final FakeServices cluster = new FakeServices();
    private final MoveRepetitions repetitions = new MoveRepetitions(() -> nowS.get() * 1000);

    private AgentContext started(String command) {
        AgentCall call =
                new AgentCall(
                        "vip",
                        new AgentName("aplomb", null, "IPaddr2"),
                        "monitor",
                        5000,
                        Map.of(
                                "ip",
                                "203.0.113.7",
                                "move_command",
                                "cd \"{secret:directory}\"; " + command));
        repetitions.plan(call);
        return new AgentContext(
                call,
                AgentPaths.of("node", directory),
                cluster,
                new SecretExpansion(_ -> directory.toString()),
                new Interruption());
    }

    private boolean startsAt(long seconds, AgentContext monitor) {
        nowS.set(seconds);
        return repetitions.startDue(monitor, hasAddress::get);
    }

    @Test
    void command_isRepeatedThreeTimes_evenIfItFails() throws Exception {
        AgentContext monitor = started("echo $ADDRESS >>calls; false");
        Path calls = Files.createFile(directory.resolve("calls"));

        for (long dueS : new long[] {30, 120, 600}) {
            assertThat(startsAt(dueS - 1, monitor)).isFalse();
            long before = Files.size(calls);
            Polling.await("a repetition", () -> startsAt(dueS, monitor), () -> "none has started");
            Polling.await("its output", () -> Files.size(calls) > before, () -> "there is none");
        }

        assertThat(startsAt(610, monitor)).isFalse();
        assertThat(Files.readString(calls)).isEqualTo("203.0.113.7\n".repeat(3));
    }

    @Test
    void repetition_afterAFreezeOrAStop_isOmitted() {
        AgentContext monitor = started("true");
        assertThat(startsAt(61, monitor)).isFalse();

        repetitions.cancel(monitor.call());
        assertThat(startsAt(120, monitor)).isFalse();
    }

    @Test
    void repetition_waitsForTheLeaseAndTheAddress() throws Exception {
        AgentContext monitor = started("true");
        cluster.leased = false;
        assertThat(startsAt(30, monitor)).isFalse();

        cluster.leased = true;
        hasAddress.set(false);
        assertThat(startsAt(31, monitor)).isFalse();

        hasAddress.set(true);
        assertThat(startsAt(32, monitor)).isTrue();
        repetitions.cancel(monitor.call());
    }

    @ParameterizedTest
    @ValueSource(strings = {"stop", "lease", "address", "deadline"})
    void runningCommand_isKilledWithItsChildren_withoutAMonitor(String cause) throws Exception {
        AgentContext monitor = started("sleep 600 & echo $! >new; mv new pid; wait");
        Path file = directory.resolve("pid");
        assertThat(startsAt(30, monitor)).isTrue();
        Polling.await("the command", () -> Files.exists(file), () -> "it has not started");
        ProcessHandle command =
                ProcessHandle.of(Long.parseLong(Files.readString(file).strip())).orElseThrow();

        switch (cause) {
            case "stop" -> repetitions.cancel(monitor.call());
            case "lease" -> cluster.leased = false;
            case "address" -> hasAddress.set(false);
            default -> nowS.set(91);
        }

        // An orphan that nobody has reaped yet counts as alive, but has no program.
        Polling.await("its end", () -> command.info().command().isEmpty(), () -> "it still runs");
    }
}
