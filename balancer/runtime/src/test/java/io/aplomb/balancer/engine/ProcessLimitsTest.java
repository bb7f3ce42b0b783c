package io.aplomb.balancer.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.observability.stats.ProcessLoad;
import io.aplomb.testkit.Ports;
import io.aplomb.testkit.ScriptedClient;
import io.aplomb.testkit.SlowTest;
import io.aplomb.testkit.Wire;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests {@code maxconnrate} and similar limits: excess connections wait and are eventually served.
 */
class ProcessLimitsTest {

    private static final String GET = "GET / HTTP/1.1\r\nHost: h\r\nConnection: close\r\n\r\n";
    private static final int TIMEOUT_MS = 30_000;

    @TempDir private Path directory;

    private final int port = Ports.free();

    @ParameterizedTest
    @ValueSource(strings = {"maxconnrate 10", "maxsessrate 10"})
    @SlowTest
    void connections_aboveTheRate_areServedLater(String limit) throws Exception {
        try (ServerUnderTest _ = start(ServerUnderTest.global(limit), "", "")) {
            assertThat(timeOf(26)).isGreaterThan(Duration.ofMillis(900));
        }
    }

    @Test
    @SlowTest
    void sessions_aboveTheFrontendsRate_areServedLater() throws Exception {
        try (ServerUnderTest _ = start("", "", "rate-limit sessions 10")) {
            assertThat(timeOf(26)).isGreaterThan(Duration.ofMillis(900));
        }
    }

    @Test
    void sessions_inABurstOnSeveralLoops_stayWithinTheFrontendsRate() throws Exception {
        try (ServerUnderTest _ =
                start(ServerUnderTest.global("nbthread 4"), "", "rate-limit sessions 4")) {
            // A one-second period admits at most four, so the ninth waits for a third period.
            assertThat(timeOf(9)).isGreaterThan(Duration.ofMillis(900));
        }
    }

    @Test
    @SlowTest
    void tlsConnections_aboveTheRate_areServedLater() throws Exception {
        try (ServerUnderTest server = start(ServerUnderTest.global("maxsslrate 4"), tls(), "")) {
            long startNs = System.nanoTime();
            for (int i = 0; i < 9; i++) {
                try (SSLSocket client = connect()) {
                    assertThat(request(client)).startsWith("HTTP/1.1 200 ");
                }
            }
            assertThat(System.nanoTime() - startNs).isGreaterThan(900_000_000L);
            ProcessLoad load = server.server().engine().load();
            assertThat(load.tlsRate().total()).isEqualTo(9);
            assertThat(load.tlsRate().maximum()).isLessThanOrEqualTo(4);
        }
    }

    @Test
    void tlsConnections_moreThanAllowed_waitForASlot() throws Exception {
        try (ServerUnderTest server = start(ServerUnderTest.global("maxsslconn 1"), tls(), "")) {
            SSLSocket first = connect();
            first.startHandshake();
            try (SSLSocket second = connect()) {
                first.close();
                assertThat(request(second)).startsWith("HTTP/1.1 200 ");
            }
            assertThat(server.server().engine().load().tlsConnections().maximum()).isEqualTo(1);
        }
    }

    @Test
    void limits_changedByAReload_applyImmediately() throws Exception {
        try (ServerUnderTest server = start(ServerUnderTest.global("maxconnrate 1"), "", "")) {
            server.reload(ServerUnderTest.global("maxconnrate 500") + frontend("", ""));
            assertThat(server.server().engine().load().connectionRate().limit()).isEqualTo(500);
            assertThat(timeOf(20)).isPositive();
        }
    }

    @Test
    void showInfo_reportsLimitsAndCounters() throws Exception {
        Path socket = directory.resolve("admin.sock");
        String global =
                ServerUnderTest.global(
                        "stats socket "
                                + socket
                                + " level admin\nmaxconnrate 50\nmaxsessrate 60\nmaxsslconn 70\nmaxsslrate 80");
        try (ServerUnderTest _ = start(global, tls(), "")) {
            try (SSLSocket client = connect()) {
                client.startHandshake();
                assertThat(RuntimeClient.send(socket, "show info"))
                        .contains(
                                "\nConnRateLimit: 50\n",
                                "\nSessRateLimit: 60\n",
                                "\nMaxSslConns: 70\nCurrSslConns: 1\nCumSslConns: 1\n",
                                "\nSslRateLimit: 80\nMaxSslRate: 1\n");
            }
            assertThat(RuntimeClient.send(socket, "set rate-limit ssl-sessions global 90"))
                    .isEqualTo("\n");
            assertThat(RuntimeClient.send(socket, "show info")).contains("\nSslRateLimit: 90\n");
        }
    }

    private ServerUnderTest start(String global, String bind, String line) throws Exception {
        return ServerUnderTest.start(global + frontend(bind, line));
    }

    private String frontend(String bind, String line) {
        return """
        frontend f
            bind 127.0.0.1:%d %s
            %s
            http-request return status 200
        """
                .formatted(port, bind, line);
    }

    private static String tls() {
        return "ssl crt " + ServerUnderTest.certificate("site-pkcs1.pem");
    }

    /** Returns the time until all of the simultaneously opened connections have their responses. */
    private Duration timeOf(int connections) {
        long startNs = System.nanoTime();
        List<Wire> clients = new ArrayList<>();
        try {
            for (int i = 0; i < connections; i++) {
                clients.add(ScriptedClient.connect(port).send(GET));
            }
            for (Wire client : clients) {
                assertThat(client.readToEnd()).startsWith("HTTP/1.1 200 ");
            }
        } finally {
            clients.forEach(Wire::close);
        }
        return Duration.ofNanos(System.nanoTime() - startNs);
    }

    private SSLSocket connect() throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(
                null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), new SecureRandom());
        SSLSocket socket =
                (SSLSocket)
                        context.getSocketFactory()
                                .createSocket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(TIMEOUT_MS);
        return socket;
    }

    private static String request(SSLSocket client) throws IOException {
        client.getOutputStream().write(GET.getBytes(StandardCharsets.US_ASCII));
        return new String(client.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
    }
}
