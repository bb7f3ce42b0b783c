package io.aplomb.balancer.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.Ports;
import io.aplomb.testkit.ScriptedClient;
import io.aplomb.testkit.Wire;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that no request passes through a {@code disabled} backend, which runs no rules. */
class DisabledBackendTest {

    @ParameterizedTest
    @ValueSource(strings = {"dispatch 127.0.0.1:%2$d", "force-persist if TRUE", "option persist"})
    void request_bypassingLoadBalancing_gets503(String way) throws Exception {
        int port = Ports.free();
        String config =
                """
                frontend f
                    bind 127.0.0.1:%1$d
                    default_backend b
                frontend origin
                    bind 127.0.0.1:%2$d
                    http-request return
                backend b
                    disabled
                    use-server s if TRUE
                    server s 127.0.0.1:%2$d
                """
                        + way
                        + "\n";
        try (var _ = ServerUnderTest.start(config.formatted(port, Ports.free()));
                Wire client = ScriptedClient.connect(port)) {
            assertThat(client.send("GET / HTTP/1.0\r\n\r\n").readHead()).contains(" 503 ");
        }
    }
}
