package io.aplomb.balancer.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.balancer.engine.RouteTable;
import io.aplomb.host.rpc.DescriptorConnection;
import io.aplomb.linux.ChildProcess;
import io.aplomb.linux.Descriptors;
import io.aplomb.linux.Poller;
import io.aplomb.linux.ProcessDescriptor;
import io.aplomb.linux.Processes;
import io.aplomb.linux.UnixSockets;
import io.aplomb.testkit.ChildJvm;
import io.aplomb.testkit.Ports;
import io.aplomb.testkit.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SystemTest
class WorkerTest {
    /** Shorter than the time for which a process waits for its start request. */
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @Test
    void masterDies_beforeItHasSentTheConfiguration_processExits(@TempDir Path directory)
            throws Exception {
        Path socket = directory.resolve("socket");
        Process master = new ProcessBuilder("cat").start();
        int pid = spawn(socket, master.pid());
        try (ProcessDescriptor worker = ProcessDescriptor.open(pid);
                Poller poller = Poller.open();
                DescriptorConnection connection = DescriptorConnection.connect(socket, TIMEOUT)) {
            connection.call(WorkerProtocol.ROUTES, RouteTable.EMPTY);

            master.destroyForcibly();

            assertThat(poller.await(List.of(worker.fd()), TIMEOUT.toNanos())).isNotEmpty();
        } finally {
            master.destroyForcibly();
            Processes.signal(pid, ChildProcess.SIGKILL);
            Processes.await(pid);
        }
    }

    @Test
    void processExits_beforeItHasReplied_startReportsItsStatus(@TempDir Path directory)
            throws IOException {
        Path config =
                Files.writeString(
                        directory.resolve("haproxy.cfg"),
                        "listen web\n    bind 127.0.0.1:%d\n".formatted(Ports.free()));
        Map<String, String> environment =
                Map.of(
                        "APLOMB_JAVA_OPTS", "-XX:+NoSuchOption",
                        "APLOMB_RUN", directory.resolve("run").toString(),
                        "APLOMB_EVENTS", directory.resolve("events").toString());
        DataPlane.Settings settings =
                new DataPlane.Settings(
                        DataPlane.Kind.HAPROXY,
                        List.of(config),
                        directory.resolve("run"),
                        "nobody",
                        environment);

        assertThatThrownBy(() -> DataPlane.startOrAdopt(settings))
                .hasMessageContaining("has exited with status 1");
    }

    private static int spawn(Path socket, long masterPid) throws IOException {
        List<String> command =
                ChildJvm.command(
                        "-D" + Worker.MASTER_PROPERTY + "=" + masterPid,
                        "-cp",
                        System.getProperty("java.class.path"),
                        Worker.class.getName());
        int listening = UnixSockets.bind(socket);
        try {
            Descriptors.listen(listening, 1);
            // Standard output belongs to the test runner.
            return Processes.spawnIsolated(
                    command.getFirst(), command, List.of("LC_ALL=C.UTF-8"), listening, 2);
        } finally {
            Descriptors.close(listening);
        }
    }
}
