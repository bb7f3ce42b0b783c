package io.aplomb.databases.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.cluster.agent.AgentPaths;
import io.aplomb.testkit.SystemTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the wait for a shutdown that takes twice as long as its limit. */
@SystemTest
class ServerProcessesTest {
    @TempDir private Path state;
    private final List<String> reports = new ArrayList<>();

    private boolean awaitShutdown(String bytesPerRound) throws Exception {
        Files.createDirectories(state.resolve("run"));
        ServerProcesses processes = new ServerProcesses("db", AgentPaths.of("n1", state), () -> {});
        String script = "for i in $(seq 16); do head -c $0 /dev/zero >/dev/null; sleep 0.5; done";
        Process server = new ProcessBuilder("sh", "-c", script, bytesPerRound).start();
        try {
            processes.adopt(Math.toIntExact(server.pid()));
            return processes.awaitShutdown(Duration.ofSeconds(4), reports::add);
        } finally {
            server.destroyForcibly().waitFor();
        }
    }

    @Test
    void shutdown_whoseChildrenKeepWriting_isAwaited() throws Exception {
        assertThat(awaitShutdown("20M")).isTrue();
        assertThat(reports.getLast()).matches("shutting down: \\d+ MiB written");
    }

    @Test
    void shutdown_thatWritesOnlyMessages_isStuck() throws Exception {
        assertThat(awaitShutdown("8K")).isFalse();
        assertThat(reports).containsOnly("shutting down");
    }
}
