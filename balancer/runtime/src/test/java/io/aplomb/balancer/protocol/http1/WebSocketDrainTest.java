package io.aplomb.balancer.protocol.http1;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.engine.RunningProxy;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.http.Upgrades;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.ScriptedServer;
import io.aplomb.testkit.SlowTest;
import io.aplomb.testkit.Wire;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code option close-websockets}. */
@Execution(ExecutionMode.CONCURRENT)
class WebSocketDrainTest {
    private static final String UPGRADE = "Connection: upgrade\r\nUpgrade: websocket\r\n\r\n";
    private static final String TEXT = bytes("81026869");
    private static final String CLOSE = bytes("880203e9");

    /** Longer than the interval at which the proxy examines the server. */
    private static final int NOTICE_MS = 2_500;

    private final ScriptedServer origin = ScriptedServer.listening();
    private final String config =
            "listen f\nbind 127.0.0.1:1\ntimeout tunnel 1h\noption close-websockets\nserver s 127.0.0.1:"
                    + origin.port();
    private RunningProxy proxy;
    private Wire client;
    private Wire server;

    @BeforeEach
    void upgrade() {
        proxy = RunningProxy.start(config + "\n");
        client =
                proxy.connect("f")
                        .send("GET / HTTP/1.1\r\nHost: h\r\nSec-WebSocket-Key: a\r\n" + UPGRADE);
        server = origin.accept();
        server.readHead();
        server.send(
                "HTTP/1.1 101 Switching Protocols\r\nSec-WebSocket-Accept: "
                        + Upgrades.acceptOf("a")
                        + "\r\n"
                        + UPGRADE
                        + TEXT);
        client.readHead();
        client.expect(TEXT);
    }

    @AfterEach
    void close() {
        client.close();
        server.close();
        proxy.close();
        origin.close();
    }

    @Test
    @SlowTest
    void maintenance_afterAReload_closesBothSidesInOrder() throws Exception {
        proxy.reload(config + "\n");
        Polling.pause(NOTICE_MS);
        server.send(TEXT);
        client.expect(TEXT);

        beginMaintenance();

        String answer = bytes("88820000000003e9");
        client.expect(CLOSE).send(answer);
        server.expect(answer).send(TEXT + CLOSE).close();
        assertThat(client.readToEnd()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"82, 00, 0", "827e01, 00, 256", "827f0000000000000200aa, aa, 510"})
    void frameInProgress_isFinishedFirst(String start, String rest, int moreBytes)
            throws Exception {
        server.send(bytes(start));
        client.expect(bytes(start));
        beginMaintenance();
        Polling.pause(NOTICE_MS);

        String end = bytes(rest) + "x".repeat(moreBytes);
        server.send(end + TEXT);

        assertThat(client.read(end.length() + CLOSE.length())).isEqualTo(end + CLOSE);
    }

    @Test
    @SlowTest
    void clientThatDoesNotAnswer_isDisconnected() throws Exception {
        beginMaintenance();
        client.expect(CLOSE);

        Polling.await(
                "the end of the session",
                () -> proxy.backend("f").servers().getFirst().sessions().current() == 0,
                () -> "it is still open");
    }

    private void beginMaintenance() {
        BackendRuntime backend = proxy.backend("f");
        backend.change(backend.servers().getFirst(), health -> health.nameLost("maintenance", 0));
    }

    private static String bytes(String hex) {
        return new String(HexFormat.of().parseHex(hex), StandardCharsets.ISO_8859_1);
    }
}
