package io.aplomb.balancer.protocol.http1;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.engine.RunningProxy;
import io.aplomb.balancer.protocol.http2.Frames;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.ScriptedServer;
import io.aplomb.testkit.Wire;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/**
 * Tests a server that responds before reading the body, while the client has sent everything and
 * disconnects.
 */
class EarlyResponseTest {
    private static final String RESPONSE = "HTTP/1.1 204 No Content\r\n\r\n";
    private static final String PIECE = "x".repeat(10_000);

    /** Larger than the server's socket buffer, smaller than the proxy's buffer. */
    private static final int PIECES = 60;

    private static final int BODY_BYTES = PIECES * PIECE.length();

    @AutoClose private final ScriptedServer origin = ScriptedServer.listening();

    @AutoClose
    private final RunningProxy proxy =
            RunningProxy.start(
                    """
                    global
                        tune.bufsize 700000
                        tune.sndbuf.server 65536
                        tune.h2.initial-window-size 700000
                    listen f
                        bind 127.0.0.1:1
                        server s 127.0.0.1:%d
                    """
                            .formatted(origin.port()));

    @AutoClose private final Wire client = proxy.connect("f");

    @Test
    void upload_ofAClientThatHasClosed_arrivesWhole() throws Exception {
        Wire server = respondEarly();
        client.send(PIECE.repeat(PIECES)).close();
        Polling.pause(100); // the server is slow
        expectBody(server, BODY_BYTES);
    }

    @Test
    void upload_abortedByItsClient_ends() throws Exception {
        Wire server = respondEarly();
        client.close();
        expectBody(server, 0);
    }

    @Test
    void upload_overAnHttp2ConnectionThatHasClosed_arrivesWhole() throws Exception {
        String fields =
                Frames.request("PUT", "/") + Frames.field("content-length", "" + BODY_BYTES);
        client.send(Frames.PREFACE + Frames.frame(Frames.HEADERS, Frames.END_HEADERS, 1, fields));
        Wire server = respond();
        Frames.await(client, Frames.HEADERS);
        client.send(Frames.frame(Frames.DATA, 0, 1, PIECE).repeat(PIECES - 1))
                .send(Frames.frame(Frames.DATA, Frames.END_STREAM, 1, PIECE))
                .finishSending()
                .readToEnd();
        expectBody(server, BODY_BYTES);
    }

    @Test
    void refusal_ofAServerThatThenResets_reachesTheClient() {
        String refusal = "HTTP/1.1 401 Unauthorized\r\ncontent-length: 0\r\n\r\n";
        String upload =
                "PUT / HTTP/1.1\r\nHost: h\r\nContent-Length: "
                        + BODY_BYTES
                        + "\r\n\r\n"
                        + PIECE.repeat(PIECES);
        for (int attempt = 0; attempt < 100; attempt++) {
            try (Wire uploader = proxy.connect("f")) {
                uploader.send(upload);
                Wire server = origin.accept();
                server.readHead();
                server.send(refusal).close();
                assertThat(uploader.readHead()).startsWith("HTTP/1.1 401 ");
            }
        }
    }

    private Wire respondEarly() {
        client.send("PUT / HTTP/1.1\r\nHost: h\r\nContent-Length: " + BODY_BYTES + "\r\n\r\n");
        Wire server = respond();
        client.expect(RESPONSE);
        return server;
    }

    private Wire respond() {
        Wire server = origin.accept();
        server.readHead();
        return server.send(RESPONSE);
    }

    private void expectBody(Wire server, int bytes) throws Exception {
        assertThat(server.readToEnd().length()).isEqualTo(bytes);
        assertThat(proxy.nextLog()).startsWith(bytes == BODY_BYTES ? "204 --" : "204 CD");
        Polling.await(
                "the client's place is free",
                () -> proxy.frontend("f").openConnections().current() == 0,
                () -> "it is taken");
    }
}
