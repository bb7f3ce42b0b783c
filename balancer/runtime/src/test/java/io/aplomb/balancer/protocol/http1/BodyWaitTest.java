package io.aplomb.balancer.protocol.http1;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.engine.RunningProxy;
import io.aplomb.testkit.ScriptedServer;
import io.aplomb.testkit.Wire;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BodyWaitTest {

    @ParameterizedTest
    @CsvSource({"client, request, a, 408", "server, response, ab, 504"})
    void waitForBody_ofASilentPeer_endsWithItsTimeout(
            String peer, String rules, String body, int status) {
        try (var origin =
                        ScriptedServer.answering("HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\na");
                var proxy =
                        RunningProxy.start(
                                """
                                listen l
                                    bind 127.0.0.1:1
                                    timeout http-request 1h
                                    timeout %s 100ms
                                    http-%s wait-for-body time 1h
                                    server s 127.0.0.1:%d
                                """
                                        .formatted(peer, rules, origin.port()));
                Wire client = proxy.connect("l")) {
            client.send("POST / HTTP/1.1\r\nContent-Length: 2\r\n\r\n" + body);
            assertThat(client.readHead()).startsWith("HTTP/1.1 " + status);
        }
    }
}
