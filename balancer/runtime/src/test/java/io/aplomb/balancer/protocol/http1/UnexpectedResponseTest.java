package io.aplomb.balancer.protocol.http1;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.engine.RunningProxy;
import io.aplomb.testkit.ScriptedServer;
import io.aplomb.testkit.Wire;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that a server does no harm by sending unsolicited responses or by parsing a request
 * differently from the proxy.
 */
class UnexpectedResponseTest {
    private static final String OK = "HTTP/1.1 200 OK\r\ncontent-length: 2\r\n\r\nok";

    private final ScriptedServer origin = ScriptedServer.listening();
    private final RunningProxy proxy =
            RunningProxy.start(
                    """
                    global
                        tune.sndbuf.client 65536
                    listen f
                        bind 127.0.0.1:1
                        compression algo gzip
                        http-reuse always
                        server s 127.0.0.1:%d pool-purge-delay 1h
                    """
                            .formatted(origin.port()));
    private final Wire client = proxy.connect("f");

    @AfterEach
    void stop() {
        client.close();
        proxy.close();
        origin.close();
    }

    /** Sends a request and returns the server's end, after it has read the head. */
    private Wire sendRequest(String fields) {
        client.send("GET / HTTP/1.1\r\nhost: h\r\n" + fields + "\r\n\r\n");
        Wire server = origin.accept();
        server.readHead();
        return server;
    }

    @ParameterizedTest
    @ValueSource(strings = {"identity", "gzip"})
    void secondResponse_whileTheBodyStillComes_endsBothConnections(String coding) {
        Wire server = sendRequest("content-length: 9\r\naccept-encoding: " + coding).send(OK);
        client.readMessage();
        server.send(OK).expectEnd();
        assertThat(client.readToEnd()).isEmpty();
    }

    /** The server may have parsed the body as the start of another request. */
    @Test
    void connection_answeredBeforeItsBody_servesNoOtherClient() {
        Wire server = sendRequest("content-length: 9").send(OK);
        client.readMessage();
        client.send("GET /x?y=");
        server.expect("GET /x?y=");
        try (Wire other = proxy.connect("f")) {
            other.send("GET /secret HTTP/1.1\r\nhost: h\r\n\r\n");
            assertThat(origin.accept().readHead()).startsWith("GET /secret ");
        }
    }

    @Test
    void interimResponses_thatTheClientDoesNotRead_doNotPileUp() {
        String hints = "HTTP/1.1 103 Early Hints\r\nlink: " + "a".repeat(8_000) + "\r\n\r\n";
        String flood = hints.repeat(2_000);
        sendRequest("connection: close").send(flood).send(OK);
        assertThat(proxy.nextLog()).startsWith("200 ");
        assertThat(client.readToEnd().length()).isLessThan(flood.length());
    }

    @Test
    void switchToH2c_howeverItWasAskedFor_isRefused() {
        sendRequest("connection: upgrade\r\nupgrade: h2c\1")
                .send(
                        "HTTP/1.1 101 Switching Protocols\r\nconnection: upgrade\r\nupgrade: h2c\r\n\r\n");
        assertThat(client.readHead()).startsWith("HTTP/1.1 502 ");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "transfer-encoding: \13chunked",
                "transfer-encoding: chunked\f",
                "content-length: \0135",
                "content-length: 5\f"
            })
    void framingField_withAControlCharacter_isRefused(String field) {
        client.send("POST / HTTP/1.1\r\nhost: h\r\n" + field + "\r\n\r\n0\r\n\r\n");
        assertThat(client.readHead()).startsWith("HTTP/1.1 400 ");
    }
}
