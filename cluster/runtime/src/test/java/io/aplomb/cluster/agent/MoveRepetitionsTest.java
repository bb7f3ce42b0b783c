package io.aplomb.cluster.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.cluster.controller.AgentName;
import io.aplomb.cluster.secret.SecretExpansion;
import io.aplomb.testkit.Polling;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MoveRepetitionsTest {
    @TempDir Path directory;
    private final AtomicLong nowS = new AtomicLong();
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
                new FakeServices(),
                new SecretExpansion(_ -> directory.toString()),
                new Interruption());
    }

    private boolean startsAt(long seconds, AgentContext monitor) {
        nowS.set(seconds);
        return repetitions.startDue(monitor);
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
    void runningCommand_isKilledByAStop() throws Exception {
        AgentContext monitor = started("echo $$ >new; mv new pid; exec sleep 600");
        Path file = directory.resolve("pid");
        assertThat(startsAt(30, monitor)).isTrue();
        Polling.await("the command", () -> Files.exists(file), () -> "it has not started");
        ProcessHandle command =
                ProcessHandle.of(Long.parseLong(Files.readString(file).strip())).orElseThrow();

        repetitions.cancel(monitor.call());

        Polling.await("its end", () -> !command.isAlive(), () -> "it still runs");
    }
}
