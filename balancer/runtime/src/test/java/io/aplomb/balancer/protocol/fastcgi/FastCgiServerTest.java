package io.aplomb.balancer.protocol.fastcgi;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.engine.RunningProxy;
import io.aplomb.testkit.ScriptedServer;
import io.aplomb.testkit.Wire;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the proxy against a scripted FastCGI server, byte by byte. */
class FastCgiServerTest {

    private static final String GET = "GET / HTTP/1.1\r\nHost: h\r\n\r\n";
    private static final String COMPLETE = "\0\0\0\0\0\0\0\0";
    private static final String OVERLOADED = "\0\0\0\0\2\0\0\0";

    private static RunningProxy before(ScriptedServer application, String... options) {
        return RunningProxy.start(
                """
                frontend f
                    bind 127.0.0.1:1
                    default_backend b
                backend b
                    use-fcgi-app app
                    http-response set-header X-Root %%[fcgi.docroot]/%%[fcgi.index]
                    http-response set-header X-Seen %%[res.hdr_names]
                    server s 127.0.0.1:%d proto fcgi pool-purge-delay 60s
                fcgi-app app
                    docroot /srv
                    index main
                    option keep-conn
                    acl private path_beg /private
                    pass-header Authorization if private
                    set-param WHO %%[req.hdr(x-who)]
                """
                                .formatted(application.port())
                        + String.join("\n", options)
                        + "\n");
    }

    private static String record(int type, int id, String content) {
        return "\1"
                + (char) type
                + "\0"
                + (char) id
                + "\0"
                + (char) content.length()
                + "\0\0"
                + content;
    }

    /** Reads records up to the empty one that ends the body. */
    private static String readRequest(Wire application, int id) {
        return application.readUntil(record(FastCgiRecords.STDIN, id, ""));
    }

    private static void respond(Wire application, int id, String text) {
        application.send(
                record(FastCgiRecords.STDOUT, id, text)
                        + record(FastCgiRecords.END_REQUEST, id, COMPLETE));
    }

    @Test
    void requestsOfAClient_shareAConnection() {
        try (ScriptedServer listening = ScriptedServer.listening();
                RunningProxy proxy = before(listening);
                Wire client = proxy.connect("f")) {
            client.send("GET /?a=b HTTP/1.1\r\nHost: h\r\nX-Who: me\r\nAuthorization: x\r\n\r\n");
            Wire application = listening.accept();
            assertThat(readRequest(application, 1))
                    .contains("\13\5SCRIPT_NAME/main", "\17\11SCRIPT_FILENAME/srv/main")
                    .contains("\14\3QUERY_STRINGa=b", "\3\2WHOme", "\12\2HTTP_X_WHOme")
                    .doesNotContain("AUTHORIZATION");
            respond(application, 1, "\r\nfirst");
            assertThat(client.readMessage()).contains("x-root: /srv/main\r\n").endsWith("first");

            client.send(
                    "POST /private HTTP/1.1\r\nHost: h\r\nAuthorization: x\r\n"
                            + "Content-Length: 4\r\n\r\nbody");
            assertThat(readRequest(application, 2))
                    .contains("\22\1HTTP_AUTHORIZATIONx", "\16\1CONTENT_LENGTH4")
                    .contains(record(FastCgiRecords.STDIN, 2, "body"));
            respond(application, 2, "\r\nsecond");
            assertThat(client.readMessage()).endsWith("second");
        }
    }

    @Test
    void dateAndLength_areAddedAfterTheRules() {
        try (ScriptedServer listening = ScriptedServer.listening();
                RunningProxy proxy = before(listening);
                Wire client = proxy.connect("f")) {
            client.send(GET);
            Wire application = listening.accept();
            readRequest(application, 1);
            respond(application, 1, "A: b\r\n\r\nhi");
            assertThat(client.readMessage())
                    .contains("x-seen: a,x-root\r\ndate: ")
                    .endsWith(" GMT\r\ncontent-length: 2\r\n\r\nhi");
        }
    }

    @Test
    void path_thatCannotBeDecoded_isABadRequest() {
        try (ScriptedServer listening = ScriptedServer.listening();
                RunningProxy proxy = before(listening);
                Wire client = proxy.connect("f")) {
            client.send("GET /%zz HTTP/1.1\r\nHost: h\r\n\r\n");
            assertThat(client.readHead()).startsWith("HTTP/1.1 400 ");
            assertThat(proxy.nextLog()).isEqualTo("400 PR-- 0 b/s");
        }
    }

    @Test
    void errors_goToTheLog_andARefusalIsABadGateway() {
        try (ScriptedServer listening = ScriptedServer.listening();
                RunningProxy proxy = before(listening);
                Wire client = proxy.connect("f")) {
            client.send("POST / HTTP/1.1\r\nHost: h\r\nContent-Length: 0\r\n\r\n");
            Wire application = listening.accept();
            readRequest(application, 1);
            application.send(
                    record(FastCgiRecords.STDERR, 1, "too much\nto do")
                            + record(FastCgiRecords.END_REQUEST, 1, OVERLOADED));
            assertThat(client.readHead()).startsWith("HTTP/1.1 502 ");
            assertThat(proxy.nextLog()).isEqualTo("app: too much");
            assertThat(proxy.nextLog()).isEqualTo("app: to do");
        }
    }

    @Test
    void client_disconnecting_abortsTheApplicationsRequest() {
        try (ScriptedServer listening = ScriptedServer.listening();
                RunningProxy proxy = before(listening);
                Wire client = proxy.connect("f")) {
            client.send("GET / HTTP/1.1\r\nHost: h\r\n\r\n");
            Wire application = listening.accept();
            readRequest(application, 1);
            client.reset();
            application.expect(record(FastCgiRecords.ABORT_REQUEST, 1, ""));
            application.expectEnd();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void requests_upToTheLimit_shareAConnection_andAreAnsweredInAnyOrder(boolean asks) {
        try (ScriptedServer listening = ScriptedServer.listening();
                RunningProxy proxy =
                        before(
                                listening,
                                asks
                                        ? "option get-values"
                                        : "option mpxs-conns\noption max-reqs 2");
                Wire first = proxy.connect("f");
                Wire second = proxy.connect("f");
                Wire third = proxy.connect("f")) {
            first.send(GET);
            Wire application = listening.accept();
            if (asks) {
                application
                        .expect(
                                record(
                                        FastCgiRecords.GET_VALUES,
                                        0,
                                        "\15\0FCGI_MAX_REQS\17\0FCGI_MPXS_CONNS"))
                        .send(
                                record(
                                        FastCgiRecords.GET_VALUES_RESULT,
                                        0,
                                        "\15\1FCGI_MAX_REQS2\17\1FCGI_MPXS_CONNS1"));
            }
            readRequest(application, 1);
            second.send(GET);
            readRequest(application, 2);
            third.send(GET);
            listening.accept();

            application.send(record(FastCgiRecords.STDOUT, 1, "Content-Length: 3\r\n\r\no"));
            respond(application, 2, "Content-Length: 3\r\n\r\ntwo");
            assertThat(second.readMessage()).endsWith("two");
            respond(application, 1, "ne");
            assertThat(first.readMessage()).endsWith("one");

            first.send(GET);
            readRequest(application, 3);
            second.send("POST / HTTP/1.1\r\nHost: h\r\nContent-Length: 0\r\n\r\n");
            readRequest(application, 4);
            first.reset();
            application.expect(record(FastCgiRecords.ABORT_REQUEST, 3, ""));
            application
                    .send(record(FastCgiRecords.STDOUT, 4, "Content-Length: 9\r\n\r\ncut"))
                    .close();
            assertThat(second.readToEnd()).endsWith("cut");
        }
    }

    @Test
    void path_thatLeavesTheDocumentRoot_reachesNoApplication() {
        try (ScriptedServer listening = ScriptedServer.listening();
                RunningProxy proxy = before(listening);
                Wire client = proxy.connect("f")) {
            assertThat(
                            client.send("GET /%2e%2e/tmp/upload.php HTTP/1.1\r\nHost: h\r\n\r\n")
                                    .readHead())
                    .startsWith("HTTP/1.1 400 ");
        }
    }
}
