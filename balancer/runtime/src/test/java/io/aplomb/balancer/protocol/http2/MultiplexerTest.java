package io.aplomb.balancer.protocol.http2;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.engine.RunningProxy;
import io.aplomb.testkit.ScriptedServer;
import io.aplomb.testkit.Wire;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests flow control, limits and channel reuse, frame by frame. */
@SuppressWarnings("NullAway.Init") // each test calls start
class MultiplexerTest {
    private static final String OK = "HTTP/1.1 200 OK\r\ncontent-length: 5\r\n\r\nhello";
    private static final String INITIAL_WINDOW = "\0\4";
    private static final int LAST = Frames.END_HEADERS | Frames.END_STREAM;

    private final ScriptedServer origin = ScriptedServer.listening();
    private RunningProxy proxy;
    private Wire client;

    private String config(String global, String lines) {
        return """
        global
            %s
        listen f
            bind 127.0.0.1:1
            timeout connect 1m
            timeout client 1m
            timeout server 1m
            %s
            http-request return content-type text/plain string own if { path /own }
            http-request tarpit if { path /slow }
            server s 127.0.0.1:%d
        """
                .formatted(global, lines, origin.port());
    }

    private void start(String global, String lines) {
        proxy = RunningProxy.start(config(global, lines));
        client = proxy.connect("f").send(Frames.PREFACE);
    }

    @AfterEach
    void stop() {
        client.close();
        proxy.close();
        origin.close();
    }

    private String dataAfter(String frames) {
        return Frames.await(client.send(frames), Frames.DATA);
    }

    private static String window(int bytes) {
        return Frames.frame(Frames.SETTINGS, 0, 0, INITIAL_WINDOW + Frames.number(bytes));
    }

    private Wire acceptHttp2() {
        Wire server = origin.accept();
        server.readUntil("SM\r\n\r\n");
        return server.send(Frames.frame(Frames.SETTINGS, 0, 0, ""));
    }

    @Test
    void response_followsItsWindow_evenBelowZero_andBlocksNoOther() {
        start("", "");
        client.send(window(2) + Frames.get(1, "/"));
        Wire server = origin.accept();
        server.readHead();
        server.send(OK);
        assertThat(dataAfter("")).isEqualTo("he");
        assertThat(dataAfter(Frames.get(3, "/own") + Frames.windowUpdate(3, 1))).isEqualTo("own");
        assertThat(dataAfter(window(0) + Frames.windowUpdate(1, 3))).isEqualTo("l");
        assertThat(dataAfter(window(9))).isEqualTo("lo");
    }

    @Test
    void upload_thatIsNotRead_getsNoCredit_andIsResetBeyondItsWindow() {
        start("", "");
        client.send(
                Frames.post(1, "/slow")
                        + Frames.frame(Frames.DATA, 0, 1, "a".repeat(16_000)).repeat(12));
        assertThat(Frames.await(client, Frames.RST_STREAM)).isEqualTo(Frames.number(3));
        assertThat(dataAfter(Frames.get(3, "/own"))).isEqualTo("own");
    }

    @Test
    void reset_endsItsRequest_beforeTheNextStreamBegins() {
        start("tune.h2.max-concurrent-streams 1", "");
        client.send(Frames.get(1, "/"));
        origin.accept().readHead();
        client.send(
                Frames.frame(Frames.RST_STREAM, 0, 1, Frames.number(8)) + Frames.get(3, "/next"));
        assertThat(origin.accept().readHead()).startsWith("GET /next ");
        assertThat(proxy.backend("f").sessions().maximum()).isEqualTo(1);
    }

    @Test
    void laterStream_seesTheSessionsVariablesOnly_andTheNewestConfiguration() throws Exception {
        start(
                "",
                """
                http-request set-var(txn.a) str(t) if { path /set }
                http-request set-var(sess.a) str(s) if { path /set }
                http-request return content-type a/b lf-string %[var(txn.a)]%[var(sess.a)]%[http_first_req]
                """);
        assertThat(dataAfter(Frames.get(1, "/set"))).isEqualTo("ts0");
        assertThat(dataAfter(Frames.get(3, "/"))).isEqualTo("s0");
        proxy.reload(config("", ""));
        assertThat(dataAfter(Frames.get(5, "/own"))).isEqualTo("own");
    }

    @Test
    void data_ofARefusedTunnel_isNoRequest() {
        start("", "");
        String connect = Frames.request("CONNECT", "/") + Frames.field(":protocol", "chat");
        client.send(
                Frames.frame(Frames.HEADERS, Frames.END_HEADERS, 1, connect)
                        + Frames.frame(
                                Frames.DATA, 0, 1, "GET /admin HTTP/2.0\r\nhost: h\r\n\r\n"));
        Wire server = origin.accept();
        server.readHead();
        server.send(OK.replace("200 OK", "403 Forbidden"));
        assertThat(Frames.await(client, Frames.RST_STREAM)).isEqualTo(Frames.number(0));
        assertThat(dataAfter(Frames.get(3, "/own"))).isEqualTo("own");
        assertThat(proxy.nextLog()).startsWith("403 ");
        assertThat(proxy.nextLog()).startsWith("200 LR");
    }

    @Test
    void request_malformed_isLogged() {
        start("", "");
        client.send(
                Frames.frame(
                        Frames.HEADERS,
                        LAST,
                        1,
                        Frames.request("POST", "/") + Frames.field("content-length", "5")));
        assertThat(Frames.await(client, Frames.RST_STREAM)).isEqualTo(Frames.number(1));
        assertThat(proxy.nextLog()).contains("PR--");
    }

    @Test
    void head_longerThanAFrame_isContinued() {
        start("tune.bufsize 32768", "");
        client.send(Frames.get(1, "/"));
        Wire server = origin.accept();
        server.readHead();
        server.send("HTTP/1.1 204 No Content\r\nx: " + "a".repeat(20_000) + "z\r\n\r\n");
        assertThat(Frames.await(client, Frames.HEADERS)).hasSize(16_384);
        assertThat(Frames.await(client, Frames.CONTINUATION)).endsWith("az");
    }

    @Test
    void data_ofAServerBeforeItsHead_isNoResponse() {
        start("", "default-server proto h2");
        client.send(Frames.get(1, "/"));
        Wire server = acceptHttp2();
        Frames.await(server, Frames.HEADERS);
        server.send(Frames.frame(Frames.DATA, Frames.END_STREAM, 1, OK));
        assertThat(dataAfter("")).contains("502");
    }

    @Test
    void settings_ofEachSide_haveTheirEffect() {
        start(
                """
                tune.h2.fe.initial-window-size 70000
                tune.h2.fe.max-concurrent-streams 7
                tune.h2.fe.max-total-streams 2
                tune.h2.be.initial-window-size 80000
                tune.h2.be.max-concurrent-streams 1
                tune.h2.max-concurrent-streams 50
                """,
                "default-server proto h2");
        assertThat(Frames.await(client, Frames.SETTINGS))
                .contains(INITIAL_WINDOW + Frames.number(70_000), "\0\3" + Frames.number(7));
        client.send(Frames.get(1, "/"));
        Wire first = acceptHttp2();
        assertThat(Frames.await(first, Frames.SETTINGS))
                .contains(INITIAL_WINDOW + Frames.number(80_000));
        Frames.await(first, Frames.HEADERS);
        client.send(Frames.get(3, "/second") + Frames.get(5, "/"));
        assertThat(Frames.await(acceptHttp2(), Frames.HEADERS)).contains("/second");
        assertThat(Frames.await(client, Frames.GOAWAY))
                .isEqualTo(Frames.number(3) + Frames.number(0));
        assertThat(Frames.await(client, Frames.RST_STREAM)).isEqualTo(Frames.number(7));
    }
}
