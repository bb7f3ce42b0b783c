package io.aplomb.balancer.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.Polling;
import io.aplomb.testkit.Ports;
import io.aplomb.testkit.ScriptedClient;
import io.aplomb.testkit.ScriptedServer;
import io.aplomb.testkit.SmallNameServer;
import io.aplomb.testkit.Wire;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests traces, the HTTP client and {@code debug dev} on a running load balancer. */
@Timeout(120)
class DiagnosisCommandsTest {
    private static final String EXPERT = "expert-mode on; ";

    private final int port = Ports.free();

    @Test
    void trace_fromAStartEventToAStopEvent_showsWhatLiesBetweenWithItsFields() throws Exception {
        try (ServerUnderTest proxy = answering("", "")) {
            proxy.server()
                    .command(
                            "trace h1 sink buf0; trace h1 verbosity complete; trace h1 start h1s_end; trace h1 stop h1s_err");
            proxy.server().command("trace h2 sink buf0; trace h2 start now");
            assertThat(proxy.server().command("show trace")).contains("[w] h1         -> buf0");

            List.of("/deny-early", "/first", "/deny", "/late").forEach(this::get);

            assertThat(events(proxy))
                    .satisfiesExactly(
                            line ->
                                    assertThat(line)
                                            .contains("[h1|1|h1s_end]", "GET /first ", "x-a: b"),
                            line ->
                                    assertThat(line)
                                            .contains("[h1|0|h1s_err]", " 403 ", "GET /deny "));
            assertThat(proxy.server().command("trace")).contains("[.] h1 ", "[R] h2 ");
            assertThat(proxy.server().command("trace 0; trace")).doesNotContain("[R]");
        }
    }

    @Test
    void trace_events_haveTheNamesThatHaproxyShows() throws Exception {
        try (ServerUnderTest proxy = answering("", "")) {
            assertThat(proxy.server().command("show trace h1; show trace fcgi; show trace pt"))
                    .contains(
                            "rx_headers",
                            "rsp_headers",
                            "pt_conn_new",
                            "pt_conn_end",
                            "pt_conn_err");
        }
    }

    @Test
    void trace_lockedOnAConnection_ignoresOthers() throws Exception {
        try (ServerUnderTest proxy = answering("", "");
                Wire kept = ScriptedClient.connect(port)) {
            proxy.server()
                    .command(
                            "trace stream sink buf0; trace stream lock connection; trace stream start now");

            kept.send("GET /mine HTTP/1.1\r\nhost: h\r\n\r\n").readHead();
            get("/other");
            kept.send("GET /mine HTTP/1.0\r\n\r\n").readToEnd();

            assertThat(events(proxy)).hasSize(2).allMatch(line -> line.contains("/mine"));
        }
    }

    @Test
    void trace_ofChecks_showsWhatAFailedStepReceived() throws Exception {
        try (ScriptedServer origin = ScriptedServer.listening();
                ServerUnderTest proxy =
                        ServerUnderTest.start(
                                "backend b\n option redis-check\n timeout check 60s\n server s 127.0.0.1:%d check inter 500ms disabled\n"
                                        .formatted(origin.port()))) {
            proxy.server()
                    .command(
                            "trace check sink buf0; trace check level proto; trace check verbosity complete; trace check start now; enable server b/s");
            try (Wire check = origin.accept()) {
                check.readUntil("PING\r\n");
                check.send("-LOADING\r\n");
            }

            assertThat(awaitEvent(proxy, "hchck_err"))
                    .contains(
                            "b/s, step 2 after ",
                            "received: -LOADING\\r\\n",
                            "Layer7 wrong status");
        }
    }

    @Test
    void httpClient_aNameOfItsResolversAndAPayload_showsTheFinalResponseDecoded() throws Exception {
        try (SmallNameServer names = SmallNameServer.start();
                ScriptedServer origin = ScriptedServer.listening();
                ServerUnderTest proxy =
                        answering(
                                "httpclient.resolvers.id r",
                                "\nresolvers r\n timeout retry 20s\n nameserver n 127.0.0.1:"
                                        + names.port())) {
            names.host("app.test", "127.0.0.1");
            var answer =
                    CompletableFuture.supplyAsync(
                            () ->
                                    proxy.server()
                                            .command(
                                                    EXPERT
                                                            + "httpclient PUT http://app.test:%d/a?b <<\nbody"
                                                                    .formatted(origin.port())));
            try (Wire server = origin.accept()) {
                assertThat(server.readUntil("\r\n\r\nbody"))
                        .startsWith("PUT /a?b HTTP/1.1\r\nhost: app.test:")
                        .contains("content-length: 4");
                server.send(
                        "HTTP/1.1 100 Go\r\n\r\nHTTP/1.1 200 Fine\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nok\r\n0\r\n\r\n");

                assertThat(answer.get().strip())
                        .isEqualTo("HTTP/1.1 200 Fine\ntransfer-encoding: chunked\r\n\r\nok");
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "httpclient.ssl.verify none, HTTP/1.1 200",
        "httpclient.ssl.ca-file src/test/resources/tls/ca.pem, The request failed"
    })
    void httpClient_aSelfSignedCertificate_passesOnlyUnverified(String setting, String answer)
            throws Exception {
        try (ServerUnderTest proxy =
                answering(setting, "ssl crt " + ServerUnderTest.certificate("self-pkcs8.pem"))) {
            assertThat(proxy.server().command(EXPERT + "httpclient GET https://127.0.0.1:" + port))
                    .contains(answer);
        }
    }

    @Test
    void debug_needsExpertModeAndHasBounds() throws Exception {
        try (ServerUnderTest proxy = answering("", "")) {
            assertThat(proxy.server().command("debug dev write 3"))
                    .contains("restricted to expert mode");
            assertThat(proxy.server().command(EXPERT + "user; httpclient"))
                    .contains("restricted to expert mode");
            assertThat(proxy.server().command("help")).doesNotContain("debug dev");
            assertThat(proxy.server().command(EXPERT + "debug dev lop"))
                    .contains("better match", "debug dev log")
                    .doesNotContain("debug dev write");
            assertThat(
                            proxy.server()
                                    .command(
                                            EXPERT
                                                    + "debug dev delay 1; debug dev loop 1; debug dev write 3")
                                    .strip())
                    .isEqualTo("...");
            assertThat(proxy.server().command(EXPERT + "debug dev loop 60001"))
                    .contains("from 0 to 60000");
            assertThat(proxy.server().command("show tasks"))
                    .containsPattern("^Running tasks: \\d+ \\(1 threads");
        }
    }

    private ServerUnderTest answering(String global, String behindBind)
            throws ServerStartException {
        return ServerUnderTest.onOneLoop(
                ServerUnderTest.global("log ring@buf0 local0\n" + global)
                        + "frontend f\n http-request deny if { path_beg /deny }\n http-request return\n bind 127.0.0.1:%d %s\n"
                                .formatted(port, behindBind));
    }

    private void get(String path) {
        try (Wire client = ScriptedClient.connect(port)) {
            client.send("GET " + path + " HTTP/1.0\r\nx-a: b\r\n\r\n").readToEnd();
        }
    }

    /**
     * Returns the trace events so far. A marker passes through the loop's and the ring's queues
     * behind them.
     */
    private static List<String> events(ServerUnderTest proxy) throws Exception {
        proxy.server().command(EXPERT + "debug dev loop 0; debug dev log the mark");
        return awaitEvent(proxy, "the mark").lines().filter(line -> line.contains("|")).toList();
    }

    private static String awaitEvent(ServerUnderTest proxy, String expected) throws Exception {
        Supplier<String> ring = () -> proxy.server().command("show events buf0");
        Polling.await(expected, () -> ring.get().contains(expected), ring);
        return ring.get();
    }
}
