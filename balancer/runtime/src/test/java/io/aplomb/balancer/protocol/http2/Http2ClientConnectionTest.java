package io.aplomb.balancer.protocol.http2;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.engine.RunningProxy;
import io.aplomb.http.Upgrades;
import io.aplomb.testkit.ScriptedServer;
import io.aplomb.testkit.Wire;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests HTTP/2 clients with HTTP/1.1 servers (RFC 9113). */
class Http2ClientConnectionTest {

    private static RunningProxy proxy(ScriptedServer origin, String... lines) {
        return RunningProxy.start(
                """
                frontend f
                    bind 127.0.0.1:1
                    %s
                    default_backend b
                backend b
                    server s 127.0.0.1:%d
                """
                        .formatted(String.join("\n    ", lines), origin.port()));
    }

    @Test
    void request_isForwardedInOriginForm_andRulesSeeItAsHaproxyShowsIt() throws Exception {
        try (ScriptedServer origin = ScriptedServer.listening();
                RunningProxy proxy =
                        proxy(origin, "http-request set-header X-Seen \"%[req.ver] %[url]\"");
                Http2Client client = new Http2Client(proxy.port("f"))) {
            var exchange =
                    client.open(
                            true,
                            ":method",
                            "GET",
                            ":scheme",
                            "http",
                            ":authority",
                            "h:1",
                            ":path",
                            "/a?b",
                            "cookie",
                            "c=1",
                            "cookie",
                            "d=2",
                            "x",
                            "y");
            Wire server = origin.accept();
            assertThat(server.readHead())
                    .isEqualTo(
                            """
                            GET /a?b HTTP/1.1
                            host: h:1
                            x: y
                            cookie: c=1; d=2
                            x-seen: 2.0 http://h:1/a?b

                            """
                                    .replace("\n", "\r\n"));
            server.send("HTTP/1.1 200 OK\r\nContent-Length: 2\r\nConnection: close\r\n\r\nhi");
            assertThat(exchange.readAll())
                    .containsExactly(":status=200; content-length=2", "data hi", "END");
            assertThat(proxy.nextLog()).isEqualTo("200 ---- 0 b/s");
        }
    }

    @Test
    void bodies_ofUnknownLength_passBothWaysWithTheirTrailers() throws Exception {
        try (ScriptedServer origin = ScriptedServer.listening();
                RunningProxy proxy = proxy(origin);
                Http2Client client = new Http2Client(proxy.port("f"))) {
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
                            "/");
            exchange.send("abc", false);
            exchange.send("defgh", true);
            Wire server = origin.accept();
            assertThat(server.readMessage())
                    .endsWith("chunked\r\n\r\n3\r\nabc\r\n5\r\ndefgh\r\n0\r\n\r\n");
            server.send(
                    "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n"
                            + "2\r\nhi\r\n1\r\n!\r\n0\r\nGrpc-Status: 0\r\n\r\n");
            assertThat(exchange.readAll())
                    .containsExactly(":status=200", "data hi!", "grpc-status=0", "END");
        }
    }

    @Test
    void streams_areAnsweredWhenTheirServerAnswers() throws Exception {
        try (ScriptedServer origin = ScriptedServer.listening();
                RunningProxy proxy = proxy(origin);
                Http2Client client = new Http2Client(proxy.port("f"))) {
            var first = client.get("/first");
            Wire slow = origin.accept();
            assertThat(slow.readHead()).startsWith("GET /first ");
            var second = client.get("/second");
            Wire fast = origin.accept();
            assertThat(fast.readHead()).startsWith("GET /second ");
            fast.send("HTTP/1.1 204 No Content\r\n\r\n");
            assertThat(second.readAll()).containsExactly(":status=204", "END");
            slow.send("HTTP/1.1 200 OK\r\nContent-Length: 1\r\n\r\n1");
            assertThat(first.readAll()).contains("data 1", "END");
        }
    }

    @Test
    void response_truncatedByTheServer_doesNotLookComplete() throws Exception {
        try (ScriptedServer origin = ScriptedServer.listening();
                RunningProxy proxy = proxy(origin);
                Http2Client client = new Http2Client(proxy.port("f"))) {
            var exchange = client.get("/");
            Wire server = origin.accept();
            server.readHead();
            server.send("HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\nhalf").close();
            assertThat(exchange.readAll()).endsWith("data half", "RESET INTERNAL_ERROR");
            assertThat(proxy.nextLog()).startsWith("200 SD--");
        }
    }

    @Test
    void response_thatEndsWithItsConnection_endsTheStream() throws Exception {
        try (ScriptedServer origin = ScriptedServer.listening();
                RunningProxy proxy = proxy(origin);
                Http2Client client = new Http2Client(proxy.port("f"))) {
            var exchange = client.get("/");
            Wire server = origin.accept();
            server.readHead();
            server.send("HTTP/1.1 200 OK\r\n\r\nall of it").close();
            assertThat(exchange.readAll()).containsExactly(":status=200", "data all of it", "END");
        }
    }

    @Test
    void stream_resetByTheClient_endsAtTheServerToo() throws Exception {
        try (ScriptedServer origin = ScriptedServer.listening();
                RunningProxy proxy = proxy(origin);
                Http2Client client = new Http2Client(proxy.port("f"))) {
            var exchange = client.get("/");
            Wire server = origin.accept();
            server.readHead();
            exchange.reset();
            server.expectEnd();
            assertThat(proxy.nextLog()).contains("CD--");
        }
    }

    /** RFC 8441. */
    @Test
    void webSocket_passesAsATunnel() throws Exception {
        try (ScriptedServer origin = ScriptedServer.listening();
                RunningProxy proxy = proxy(origin);
                Http2Client client = new Http2Client(proxy.port("f"))) {
            var exchange =
                    client.open(
                            false,
                            ":method",
                            "CONNECT",
                            ":protocol",
                            "websocket",
                            ":scheme",
                            "http",
                            ":authority",
                            "h",
                            ":path",
                            "/chat");
            Wire server = origin.accept();
            String request = server.readHead();
            String key = request.replaceAll("(?s).*sec-websocket-key: (\\S+).*", "$1");
            assertThat(request)
                    .startsWith("GET /chat HTTP/1.1\r\n")
                    .contains("upgrade: websocket\r\n")
                    .containsPattern("sec-websocket-key: [A-Za-z0-9+/]{22}==\r\n");
            server.send(
                    "HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\n"
                            + "Connection: Upgrade\r\nSec-WebSocket-Accept: "
                            + Upgrades.acceptOf(key)
                            + "\r\n\r\n");
            assertThat(exchange.next()).startsWith(":status=200; sec-websocket-accept=");
            exchange.send("ping", false);
            assertThat(server.read(4)).isEqualTo("ping");
            server.send("pong");
            assertThat(exchange.next()).isEqualTo("data pong");
            exchange.send("", true);
            server.expectEnd();
        }
    }

    /** These fields would turn into another request or another field behind the proxy. */
    @ParameterizedTest
    @CsvSource({
        "transfer-encoding, chunked",
        "connection, x",
        "'a: b\r\nc', d",
        "x, 'y\r\n\r\nGET /admin HTTP/1.1'",
        "X, y"
    })
    void field_thatHttp2Forbids_isRefused(String name, String value) throws Exception {
        try (ScriptedServer origin = ScriptedServer.listening();
                RunningProxy proxy = proxy(origin);
                Http2Client client = new Http2Client(proxy.port("f"))) {
            var exchange =
                    client.open(
                            true,
                            ":method",
                            "GET",
                            ":scheme",
                            "http",
                            ":authority",
                            "h",
                            ":path",
                            "/",
                            name,
                            value);
            assertThat(exchange.readAll()).containsExactly("RESET PROTOCOL_ERROR");
            assertThat(origin.acceptedCount()).isZero();
        }
    }

    /** Excess body data must not become the next request to the server. */
    @Test
    void body_longerThanItsLength_isRefused() throws Exception {
        try (ScriptedServer origin = ScriptedServer.listening();
                RunningProxy proxy = proxy(origin);
                Http2Client client = new Http2Client(proxy.port("f"))) {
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
                            "/",
                            "content-length",
                            "1");
            Wire server = origin.accept();
            exchange.send("aGET /admin HTTP/1.1\r\nHost: h\r\n\r\n", true);
            assertThat(exchange.readAll()).containsExactly("RESET PROTOCOL_ERROR");
            assertThat(server.readToEnd()).doesNotContain("admin");
        }
    }

    @Test
    void path_withASpace_isRefused() throws Exception {
        try (ScriptedServer origin = ScriptedServer.listening();
                RunningProxy proxy = proxy(origin);
                Http2Client client = new Http2Client(proxy.port("f"))) {
            assertThat(client.get("/ HTTP/1.1 x").readAll())
                    .containsExactly("RESET PROTOCOL_ERROR");
        }
    }

    /** CVE-2023-44487. */
    @Test
    void client_rapidlyResettingStreams_isDisconnected() throws Exception {
        try (ScriptedServer origin = ScriptedServer.listening();
                RunningProxy proxy = proxy(origin);
                Http2Client client = new Http2Client(proxy.port("f"))) {
            for (int i = 0; i < 3_000 && client.isOpen(); i++) {
                client.get("/" + i).reset();
            }
            // The kernel may discard the final GOAWAY, because more of the client's resets are
            // unread.
            assertThat(client.awaitCloseReason()).isIn("ENHANCE_YOUR_CALM", "closed");
        }
    }

    @Test
    void option_disableH2Upgrade_leavesHttp2OutOfClearText() {
        try (ScriptedServer origin = ScriptedServer.listening();
                RunningProxy proxy = proxy(origin, "option disable-h2-upgrade");
                Wire client = proxy.connect("f")) {
            client.send("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n");
            assertThat(client.readHead()).startsWith("HTTP/1.1 400 ");
        }
    }
}
