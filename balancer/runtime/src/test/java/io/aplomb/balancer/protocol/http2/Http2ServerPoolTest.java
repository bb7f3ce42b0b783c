package io.aplomb.balancer.protocol.http2;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.engine.RunningProxy;
import io.aplomb.testkit.Ports;
import io.aplomb.testkit.ScriptedServer;
import io.aplomb.testkit.Wire;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests HTTP/2 servers ({@code server ... proto h2}). The server is a second proxy, in front of a
 * scripted origin.
 */
class Http2ServerPoolTest {
    private static final String GET = "GET / HTTP/1.1\r\nHost: h\r\n\r\n";

    private static RunningProxy behind(ScriptedServer origin) {
        return RunningProxy.start(
                """
                frontend f
                    bind 127.0.0.1:1
                    http-response set-header X-Version %%[req.ver]
                    default_backend b
                backend b
                    server s 127.0.0.1:%d
                """
                        .formatted(origin.port()));
    }

    private static RunningProxy front(RunningProxy behind) {
        return RunningProxy.start(
                """
                frontend f
                    bind 127.0.0.1:1
                    default_backend b
                backend b
                    http-reuse always
                    server s 127.0.0.1:%d proto h2
                """
                        .formatted(behind.port("f")));
    }

    private static RunningProxy before(ScriptedServer origin, String options) {
        return RunningProxy.start(
                "listen f\nbind 127.0.0.1:1\ntimeout connect 1m\ntimeout server 1m\nserver s 127.0.0.1:%d proto h2 pool-purge-delay 1h %s\n"
                        .formatted(origin.port(), options));
    }

    /** Returns the server's next connection, after it has sent these settings. */
    private static Wire acceptWithSettings(ScriptedServer origin, String settings) {
        Wire server = origin.accept();
        server.readUntil("SM\r\n\r\n");
        return server.send(Frames.frame(Frames.SETTINGS, 0, 0, settings));
    }

    private static void respond(Wire server, int stream) {
        Frames.await(server, Frames.HEADERS);
        server.send(
                Frames.frame(
                        Frames.HEADERS,
                        Frames.END_HEADERS | Frames.END_STREAM,
                        stream,
                        Frames.field(":status", "204")));
    }

    /** Covers what gRPC needs: end-to-end streams, {@code te: trailers}, and trailers. */
    @Test
    void stream_passesWholeFromEndToEnd() throws Exception {
        try (ScriptedServer origin = ScriptedServer.listening();
                RunningProxy behind = behind(origin);
                RunningProxy front = front(behind);
                Http2Client client = new Http2Client(front.port("f"))) {
            var exchange =
                    client.open(
                            false,
                            ":method",
                            "POST",
                            ":scheme",
                            "http",
                            ":authority",
                            "h",
                            ":path",
                            "/greeter/hello",
                            "te",
                            "trailers",
                            "x",
                            "y");
            exchange.send("ask", false);
            Wire server = origin.accept();
            assertThat(server.readHead())
                    .startsWith("POST /greeter/hello HTTP/1.1\r\nhost: h\r\n")
                    .containsIgnoringCase("te: trailers\r\n");
            server.expect("3\r\nask\r\n");
            server.send("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nhi\r\n");
            assertThat(exchange.next()).startsWith(":status=200");
            assertThat(exchange.next()).isEqualTo("data hi");
            exchange.send("more", true);
            server.expect("4\r\nmore\r\n0\r\n\r\n");
            server.send("0\r\nGrpc-Status: 0\r\n\r\n");
            assertThat(exchange.readAll()).containsExactly("grpc-status=0", "END");
        }
    }

    @Test
    void grpcResponse_withContentLength_keepsItsTrailers() throws Exception {
        try (ScriptedServer origin = ScriptedServer.listening();
                RunningProxy proxy =
                        RunningProxy.start(
                                "listen f\nbind 127.0.0.1:1\nserver s 127.0.0.1:%d proto h2\n"
                                        .formatted(origin.port()));
                Http2Client client = new Http2Client(proxy.port("f"))) {
            var call =
                    client.open(
                            true,
                            ":method",
                            "POST",
                            ":scheme",
                            "http",
                            ":authority",
                            "h",
                            ":path",
                            "/",
                            "te",
                            "trailers",
                            "content-type",
                            "application/grpc");
            Wire server = origin.accept();
            server.expect("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n");
            server.send(Frames.frame(Frames.SETTINGS, 0, 0, ""));
            Frames.await(server, Frames.HEADERS);
            String head = Frames.field(":status", "200") + Frames.field("content-length", "2");
            server.send(Frames.frame(Frames.HEADERS, Frames.END_HEADERS, 1, head));
            server.send(Frames.frame(Frames.DATA, 0, 1, "hi"));
            int last = Frames.END_HEADERS | Frames.END_STREAM;
            server.send(Frames.frame(Frames.HEADERS, last, 1, Frames.field("grpc-status", "0")));
            assertThat(call.readAll()).endsWith("data hi", "grpc-status=0", "END");
        }
    }

    @Test
    void requests_atTheSameTime_shareOneConnection() {
        try (ScriptedServer origin = ScriptedServer.listening();
                RunningProxy behind = behind(origin);
                RunningProxy front = front(behind);
                Wire one = front.connect("f");
                Wire two = front.connect("f")) {
            one.send("GET /1 HTTP/1.1\r\nHost: h\r\n\r\n");
            Wire first = origin.accept();
            first.readHead();
            two.send("HEAD /2 HTTP/1.1\r\nHost: h\r\n\r\n");
            Wire second = origin.accept();
            second.readHead();
            assertThat(behind.frontend("f").connections()).isEqualTo(1);
            second.send("HTTP/1.1 200 OK\r\nContent-Length: 7\r\n\r\n");
            assertThat(two.readHead())
                    .startsWith("HTTP/1.1 200 ")
                    .contains("content-length: 7\r\n");
            first.send("HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nhi");
            assertThat(one.readMessage()).startsWith("HTTP/1.1 200 ").endsWith("hi");
        }
    }

    @Test
    void webSocket_ofAnHttp1Client_reachesAServerBehindHttp2() {
        try (ScriptedServer origin = ScriptedServer.listening();
                RunningProxy behind = behind(origin);
                RunningProxy front = front(behind);
                Wire client = front.connect("f")) {
            // The key and accept value are from RFC 6455 section 1.3.
            client.send(
                    "GET /chat HTTP/1.1\r\nHost: h\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n"
                            + "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n");
            Wire server = origin.accept();
            assertThat(server.readHead()).startsWith("GET /chat ").contains("upgrade: websocket");
            server.send(
                    "HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\n"
                            + "Upgrade: websocket\r\n"
                            + "Sec-WebSocket-Accept: s3pPLMBiTxaQ9kYGzzhZRbK+xOo=\r\n\r\n");
            assertThat(client.readHead())
                    .startsWith("HTTP/1.1 101 ")
                    .contains("sec-websocket-accept: s3pPLMBiTxaQ9kYGzzhZRbK+xOo=\r\n");
            client.send("ping");
            assertThat(server.read(4)).isEqualTo("ping");
            server.send("pong");
            assertThat(client.read(4)).isEqualTo("pong");
        }
    }

    @Test
    void upgrade_thatTheServerHasNotOffered_isNotSent() {
        try (ScriptedServer origin = ScriptedServer.listening();
                RunningProxy proxy = before(origin, "");
                Wire client =
                        proxy.connect("f")
                                .send(
                                        "GET / HTTP/1.1\r\nHost: h\r\nConnection: upgrade\r\nUpgrade: x\r\n\r\n")) {
            Wire server = acceptWithSettings(origin, "");
            client.expect("HTTP/1.1 502");
            server.send(Frames.frame(Frames.PING, 0, 0, "farewell"));
            assertThat(server.readUntil("farewell")).doesNotContain("CONNECT");
        }
    }

    @Test
    void streams_beyondWhatANewConnectionGrants_getAnother() {
        try (ScriptedServer origin = ScriptedServer.listening();
                RunningProxy proxy = before(origin, "");
                Wire _ =
                        proxy.connect("f")
                                .send(
                                        Frames.PREFACE
                                                + Frames.get(1, "/a")
                                                + Frames.get(3, "/b")
                                                + Frames.get(5, "/c"))) {
            Wire first = acceptWithSettings(origin, "\0\3" + Frames.number(2));
            assertThat(Frames.await(first, Frames.HEADERS)).contains("/a");
            assertThat(Frames.await(first, Frames.HEADERS)).contains("/b");
            assertThat(Frames.await(acceptWithSettings(origin, ""), Frames.HEADERS)).contains("/c");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"max-reuse 0", "pool-max-conn 0", "\nhttp-reuse never"})
    void connection_notReusable_isClosed(String options) {
        try (ScriptedServer origin = ScriptedServer.listening();
                RunningProxy proxy = before(origin, options);
                Wire client = proxy.connect("f").send(GET)) {
            Wire server = acceptWithSettings(origin, "");
            respond(server, 1);
            client.expect("HTTP/1.1 204").close();
            server.expectEnd();
        }
    }

    @Test
    void request_refusedAgainAndAgain_isSentTwice() {
        try (ScriptedServer origin = ScriptedServer.listening();
                RunningProxy proxy = before(origin, "");
                Wire client = proxy.connect("f").send(GET + GET)) {
            Wire server = acceptWithSettings(origin, "");
            respond(server, 1);
            client.readHead();
            for (int stream = 3; stream <= 5; stream += 2) {
                Frames.await(server, Frames.HEADERS);
                server.send(Frames.frame(Frames.RST_STREAM, 0, stream, Frames.number(7)));
            }
            client.expect("HTTP/1.1 502");
        }
    }

    @Test
    void server_thatIsGone_isAnswered503() {
        int port = Ports.free();
        try (RunningProxy front =
                        RunningProxy.start(
                                """
                                frontend f
                                    bind 127.0.0.1:1
                                    default_backend b
                                backend b
                                    retries 0
                                    server s 127.0.0.1:%d proto h2
                                """
                                        .formatted(port));
                Wire client = front.connect("f")) {
            client.send("GET / HTTP/1.1\r\nHost: h\r\n\r\n");
            assertThat(client.readHead()).startsWith("HTTP/1.1 503 ");
        }
    }

    @Test
    void post_isSentAgainOnlyIfGoAwayLeavesItOut() {
        try (ScriptedServer origin = ScriptedServer.listening();
                RunningProxy proxy =
                        RunningProxy.start(
                                "listen f\nbind 127.0.0.1:1\noption hold 20s\ntimeout server 20s\nserver s 127.0.0.1:%d proto h2\n"
                                        .formatted(origin.port()));
                Wire client =
                        proxy.connect("f")
                                .send("POST / HTTP/1.1\r\nHost: h\r\nContent-Length: 1\r\n\r\nx")) {
            for (int lastStream = 0; lastStream <= 1; lastStream++) {
                Wire server = origin.accept();
                server.readUntil("SM\r\n\r\n");
                server.send(Frames.frame(Frames.SETTINGS, 0, 0, ""));
                assertThat(Frames.await(server, Frames.DATA)).isEqualTo("x");
                server.send(
                        Frames.frame(
                                Frames.GOAWAY, 0, 0, Frames.number(lastStream) + Frames.number(0)));
                if (lastStream == 1) {
                    server.finishSending();
                }
            }
            client.expect("HTTP/1.1 502");
        }
    }

    @Test
    void server_endingWithoutGoAway_failsItsRequestsAtOnce() {
        try (ScriptedServer origin = ScriptedServer.listening();
                RunningProxy proxy =
                        RunningProxy.start(
                                "listen f\nbind 127.0.0.1:1\ntimeout server 20s\nserver s 127.0.0.1:%d proto h2\n"
                                        .formatted(origin.port()));
                Wire client = proxy.connect("f").send("GET / HTTP/1.1\r\nHost: h\r\n\r\n");
                Wire server = origin.accept()) {
            server.readUntil("SM\r\n\r\n");
            Frames.await(server.send(Frames.frame(Frames.SETTINGS, 0, 0, "")), Frames.HEADERS);
            server.finishSending();
            client.expect("HTTP/1.1 502");
        }
    }

    @Test
    void glitches_upToTheThreshold_endTheConnectionOnEitherSide() {
        String thresholds =
                "\nglobal\ntune.h2.fe.glitches-threshold 2\ntune.h2.be.glitches-threshold 1";
        String calm = Frames.number(11);
        try (ScriptedServer origin = ScriptedServer.listening();
                RunningProxy proxy = before(origin, thresholds);
                Wire client =
                        proxy.connect("f")
                                .send(Frames.PREFACE + Frames.get(1, "bad") + Frames.get(3, "/"))) {
            Wire server = acceptWithSettings(origin, "");
            Frames.await(server, Frames.HEADERS);
            assertThat(Frames.await(server.send(Frames.get(1, "/")), Frames.GOAWAY)).endsWith(calm);
            assertThat(Frames.await(client.send(Frames.get(5, "bad")), Frames.GOAWAY))
                    .isEqualTo(Frames.number(5) + calm);
        }
    }

    @Test
    void upload_answeredWhileItWaitsForItsWindow_arrivesWhole() {
        try (ScriptedServer origin = ScriptedServer.listening();
                RunningProxy proxy = before(origin, "");
                Wire client =
                        proxy.connect("f")
                                .send(
                                        "PUT / HTTP/1.1\r\nHost: h\r\nContent-Length: 4\r\n\r\nbody")) {
            Wire server = acceptWithSettings(origin, "\0\4" + Frames.number(0));
            respond(server, 1);
            client.expect("HTTP/1.1 204");
            assertThat(Frames.await(server.send(Frames.windowUpdate(1, 4)), Frames.DATA))
                    .isEqualTo("body");
            assertThat(proxy.nextLog()).startsWith("204 --");
        }
    }
}
