package io.aplomb.balancer.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.balancer.transport.SocketTransfer;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.Ports;
import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.ScriptedClient;
import io.aplomb.testkit.SystemTest;
import io.aplomb.testkit.Wire;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests {@code -x}, with which a new process takes over the listening sockets of the previous one.
 */
class SocketHandoverTest {
    private static final String GET = "GET / HTTP/1.1\r\nHost: h\r\nConnection: close\r\n\r\n";
    private static final int CLIENTS = 4;

    @TempDir private Path directory;
    private final int port = Ports.free();
    private final Map<String, Integer> responses = new ConcurrentHashMap<>();
    private volatile boolean enough;

    private Path socket() {
        return directory.resolve("s");
    }

    private String configuration(String name) {
        return ServerUnderTest.global(
                        "nbthread 1\nstats socket " + socket() + " expose-fd listeners")
                + """
                frontend fe
                    bind 127.0.0.1:%d
                    http-request return content-type text/plain string %s
                """
                        .formatted(port, name);
    }

    @Test
    void takingOver_connectionsInTheKernelsQueue_areServedByTheNewProcess() throws Exception {
        // More sockets than fit in one message; an abstract name cannot be bound twice.
        String many =
                IntStream.range(0, 260)
                        .mapToObj(i -> " bind abns@" + directory.getFileName() + i + "\n")
                        .collect(Collectors.joining());
        try (var old = ServerUnderTest.start(configuration("old") + many)) {
            // Sockets that were handed over keep listening when the old process pauses.
            SocketTransfer.fetch(socket()).close();
            old.server()
                    // the second call waits for every loop
                    .command("disable frontend fe; show sess");
            List<Wire> waiting =
                    IntStream.range(0, 10)
                            .mapToObj(_ -> ScriptedClient.connect(port).send(GET))
                            .toList();
            try (var _ = ServerUnderTest.takingOver(socket(), configuration("new") + many)) {
                old.server().stop();
                for (Wire client : waiting) {
                    try (client) {
                        assertThat(client.readMessage()).endsWith("new");
                    }
                }
                assertThat(RuntimeClient.send(socket(), "show version")).startsWith("test");
            }
        }
    }

    @Test
    void disabledFrontend_refusesClients_andReleasesItsPortUntilEnabled() throws Exception {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (var running = ServerUnderTest.start(configuration("back"))) {
            running.server().command("disable frontend fe");
            assertThatThrownBy(() -> new Socket(loopback, port).close())
                    .isInstanceOf(ConnectException.class);
            try (var _ = new ServerSocket(port, 1, loopback)) {
                assertThat(running.server().command("enable frontend fe")).contains("conflict");
            }

            assertThat(running.server().command("enable frontend fe")).isBlank();

            try (Wire client = ScriptedClient.connect(port)) {
                assertThat(client.send(GET).readMessage()).endsWith("back");
            }
        }
    }

    @Test
    void stop_afterItsSocketsWereTaken_leavesTheFileForHaproxy() throws Exception {
        try (var old = ServerUnderTest.start(configuration("old"));
                var _ = SocketTransfer.fetch(socket())) {
            old.server().stop();
            assertThat(socket()).exists();
        }
    }

    @Test
    void takingOver_withoutExposeFd_isRefusedWithAdvice() throws Exception {
        try (var _ =
                ServerUnderTest.start(
                        configuration("old").replace("expose-fd listeners", "level admin"))) {
            assertThatThrownBy(() -> SocketTransfer.fetch(socket()))
                    .hasMessageContaining("expose-fd listeners");
        }
    }

    @Test
    @SystemTest
    void takingOver_fromHaproxyThenFromItselfUnderLoad_losesNoRequest() throws Exception {
        Path file = Files.writeString(directory.resolve("haproxy.cfg"), configuration("haproxy"));
        Process haproxy =
                new ProcessBuilder(
                                RequiredTool.path("haproxy").toString(),
                                "-db",
                                "-f",
                                file.toString())
                        .redirectErrorStream(true)
                        .redirectOutput(directory.resolve("log").toFile())
                        .start();
        try {
            Polling.await("HAProxy serves", () -> request().equals("haproxy"), this::request);
            List<Thread> clients =
                    IntStream.range(0, CLIENTS)
                            .mapToObj(_ -> Thread.ofPlatform().start(this::load))
                            .toList();
            awaitResponsesFrom("haproxy");
            try (var first = ServerUnderTest.takingOver(socket(), configuration("first"))) {
                assertThat(
                                new ProcessBuilder("kill", "-USR1", Long.toString(haproxy.pid()))
                                        .start()
                                        .waitFor())
                        .isZero();
                assertThat(haproxy.waitFor(2, TimeUnit.MINUTES)).isTrue();
                awaitResponsesFrom("first");
                try (var _ = ServerUnderTest.takingOver(socket(), configuration("second"))) {
                    first.server().drain();
                    first.server().awaitEnd();
                    awaitResponsesFrom("second");
                    enough = true;
                    clients.forEach(Polling::join);
                }
            }
        } finally {
            enough = true;
            haproxy.destroyForcibly();
        }
        assertThat(responses).containsOnlyKeys("haproxy", "first", "second");
    }

    /** Generates paced load, so that a slow machine does not run out of ports. */
    private void load() {
        try {
            while (!enough) {
                responses.merge(request(), 1, Integer::sum);
                Polling.pause(2);
            }
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns the response body, or a description of the failure. */
    private String request() {
        try (Wire client = ScriptedClient.connect(port)) {
            return client.send(GET).readToEnd().replaceFirst("(?s).*\r\n\r\n", "");
        } catch (RuntimeException | AssertionError failure) {
            return failure.toString();
        }
    }

    private void awaitResponsesFrom(String name) throws Exception {
        Polling.await(
                name + " answers",
                () -> responses.getOrDefault(name, 0) > 100,
                responses::toString);
    }
}
