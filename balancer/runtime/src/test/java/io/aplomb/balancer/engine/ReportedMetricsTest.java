package io.aplomb.balancer.engine;

import static io.aplomb.testkit.PrometheusSample.parsePage;
import static io.aplomb.testkit.PrometheusSample.sample;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.Polling;
import io.aplomb.testkit.Ports;
import io.aplomb.testkit.ScriptedClient;
import io.aplomb.testkit.ScriptedServer;
import io.aplomb.testkit.Wire;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Tests the metrics other than plain traffic that {@code show info}, {@code show stat} and the
 * exporter report.
 */
class ReportedMetricsTest {
    private final int port = Ports.free();

    private String get(String path) {
        try (Wire client = ScriptedClient.connect(port)) {
            return client.send("GET " + path + " HTTP/1.0\r\n\r\n").readToEnd();
        }
    }

    private static void awaitShown(ServerUnderTest running, String command, String regex)
            throws Exception {
        Supplier<String> shown = () -> running.server().command(command);
        Polling.await(regex, () -> Pattern.compile(regex).matcher(shown.get()).find(), shown::get);
    }

    @Test
    void regex_atItsMatchLimit_isLoggedAndCounted() throws Exception {
        String config =
                ServerUnderTest.global("log ring@buf0 daemon")
                        + """
                        frontend f
                            bind 127.0.0.1:%d
                            http-request deny if { path_reg ^/(a|aa)+(?=b) }
                            http-request use-service prometheus-exporter
                        """
                                .formatted(port);
        try (ServerUnderTest running = ServerUnderTest.start(config)) {
            assertThat(running.server().command("show info")).doesNotContain("RegexLimitHits");

            assertThat(parsePage(get("/" + "a".repeat(300))))
                    .contains(sample("haproxy_process_regex_limit_hits_total 1"));

            assertThat(running.server().command("show info")).endsWith("RegexLimitHits: 1");
            awaitShown(running, "show events buf0", "Regex '.*=b.' reached its match limit");
        }
    }

    @Test
    void logLine_receivedAndLost_countsAsBoth() throws Exception {
        String config =
                "log-forward in\n bind 127.0.0.1:%d\n log /nonexistent/log daemon\n"
                        .formatted(port);
        try (ServerUnderTest running = ServerUnderTest.start(config);
                Wire sender = ScriptedClient.connect(port)) {
            sender.send("<13>hello\n");

            awaitShown(running, "show info", "(?s)DroppedLogs: 1\n.*CumRecvLogs: 1\n");
        }
    }

    @Test
    void queue_ofAServerThatIsDrained_goesToAnother() throws Exception {
        String config =
                """
                listen f
                    bind 127.0.0.1:%d
                    option redispatch
                    timeout queue 5m
                    cookie C
                    server s 127.0.0.1:%d cookie s maxconn 1
                    server t 127.0.0.1:1 redir /t
                """;
        String request = "GET / HTTP/1.1\r\nCookie: C=s\r\n\r\n";
        try (ScriptedServer origin = ScriptedServer.listening();
                ServerUnderTest running =
                        ServerUnderTest.start(config.formatted(port, origin.port()));
                Wire served = ScriptedClient.connect(port);
                Wire queued = ScriptedClient.connect(port)) {
            served.send(request);
            origin.accept().readHead();
            queued.send(request);
            awaitShown(running, "show stat", "\nf,s,1,");

            running.server().command("set server f/s state drain");

            assertThat(queued.readHead()).contains("location: /t/");
        }
    }

    @Test
    void handshakes_withoutResumption_showInTheKeyRates() throws Exception {
        String config =
                """
                listen f
                    bind 127.0.0.1:%1$d
                    server s 127.0.0.1:%2$d ssl verify none no-ssl-reuse
                frontend g
                    bind 127.0.0.1:%2$d ssl crt %3$s
                    option httpclose
                    http-request return
                """
                        .formatted(
                                port, Ports.free(), ServerUnderTest.certificate("site-pkcs1.pem"));
        Pattern both =
                Pattern.compile("(?s)SslFrontendMaxKeyRate: [1-9].*SslBackendMaxKeyRate: [1-9]");
        try (ServerUnderTest running = ServerUnderTest.start(config)) {
            Supplier<String> shown = () -> get("/") + running.server().command("show info");

            Polling.await("both rates", () -> both.matcher(shown.get()).find(), shown::get);
        }
    }

    @Test
    void handshakes_twoOfThreeResumed_showAsTheirShare() throws Exception {
        String config =
                """
                listen f
                    bind 127.0.0.1:%1$d
                    server s 127.0.0.1:%2$d ssl verify none force-tlsv12
                frontend g
                    mode http
                    bind 127.0.0.1:%2$d ssl crt %3$s
                    option httpclose
                    http-request return
                """
                        .formatted(
                                port, Ports.free(), ServerUnderTest.certificate("site-pkcs1.pem"));
        try (ServerUnderTest running = ServerUnderTest.start(config)) {
            for (int i = 0; i < 3; i++) {
                assertThat(get("/")).startsWith("HTTP/1.1 200 ");
            }

            assertThat(running.server().command("show info"))
                    .contains("SslFrontendSessionReuse_pct: 67\n");
        }
    }

    @Test
    void softStop_showsAsStopping() throws Exception {
        try (ServerUnderTest running =
                ServerUnderTest.start("listen f\n bind 127.0.0.1:%d\n".formatted(port))) {
            assertThat(running.server().command("show info")).contains("Stopping: 0");

            running.server().drain();

            assertThat(running.server().command("show info")).contains("Stopping: 1");
        }
    }

    @Test
    void request_rejectedByAContentRule_isAStreamButNoRequest() throws Exception {
        String config =
                """
                listen f
                    bind 127.0.0.1:%d
                    tcp-request content reject if { path /no }
                    http-request return
                """
                        .formatted(port);
        try (ServerUnderTest running = ServerUnderTest.start(config)) {
            assertThat(get("/no")).isEmpty();
            assertThat(get("/yes")).contains(" 200 ");

            awaitShown(
                    running,
                    "show stat -1 1 -1 typed",
                    "(?s)req_tot\\S*:1\n.*h1_total_streams\\S*:2\n");
        }
    }

    @Test
    void backend_whoseServersMayBeHidden_reportsHowManyAreUp() throws Exception {
        String config =
                """
                listen f
                    bind 127.0.0.1:%d
                    http-request use-service prometheus-exporter
                    server s 127.0.0.1:1
                    server t 127.0.0.1:1 disabled
                """
                        .formatted(port);
        try (ServerUnderTest running = ServerUnderTest.start(config)) {
            assertThat(running.server().command("show stat up")).contains(",UP (1/2),");
            String page = get("/?no-maint");
            assertThat(parsePage(page))
                    .contains(
                            sample("haproxy_backend_status{proxy=\"f\",state=\"UP\"} 1"),
                            sample(
                                    "haproxy_backend_agg_server_status{proxy=\"f\",state=\"MAINT\"} 1"));
            assertThat(page).doesNotContain("haproxy_server_check_code{");
        }
    }

    @Test
    void sessionIds_ofThisListenerAndOfAnother_countAsLookupsAndMisses() throws Exception {
        String config =
                """
                listen f
                    bind 127.0.0.1:%1$d
                    option httpclose
                    server s 127.0.0.1:%2$d ssl verify none force-tlsv12
                listen relay
                    mode tcp
                    bind 127.0.0.1:%2$d
                    server a 127.0.0.1:%3$d
                    server b 127.0.0.1:%4$d backup
                frontend g
                    bind 127.0.0.1:%3$d ssl crt %5$s no-tls-tickets
                    bind 127.0.0.1:%4$d ssl crt %6$s no-tls-tickets
                    http-request return
                """
                        .formatted(
                                port,
                                Ports.free(),
                                Ports.free(),
                                Ports.free(),
                                ServerUnderTest.certificate("site-pkcs1.pem"),
                                ServerUnderTest.certificate("self-pkcs8.pem"));
        try (ServerUnderTest running = ServerUnderTest.onOneLoop(config)) {
            get("/");
            get("/");
            awaitShown(running, "show info", "SslCacheLookups: 1\nSslCacheMisses: 0");

            running.server().command("disable server relay/a");
            get("/");
            awaitShown(running, "show info", "SslCacheLookups: 2\nSslCacheMisses: 1");
        }
    }

    @Test
    void timersAndDebugCommands_areCounted() throws Exception {
        String config = "listen f\n bind 127.0.0.1:%d\n timeout client 5m\n".formatted(port);
        try (ServerUnderTest running = ServerUnderTest.start(config);
                Wire client = ScriptedClient.connect(port)) {
            client.send("GET");
            running.server().command("expert-mode on; debug dev loop 1");

            awaitShown(running, "show info", "(?s)Tasks: [1-9].*DebugCommandsIssued: 1\n");
        }
    }

    @Test
    void tableEntries_atLevelUser_areNotShown() throws Exception {
        String config =
                "listen f\n bind 127.0.0.1:%d\n stick-table type string size 9 store gpc0\n"
                        .formatted(port);
        try (ServerUnderTest running = ServerUnderTest.start(config)) {
            running.server().command("set table f key secret data.gpc0 1");

            assertThat(running.server().command("operator; show table f")).contains("secret");
            assertThat(running.server().command("user; show table f; show table f key secret"))
                    .contains("used:1", "insufficient privileges", "Permission denied")
                    .doesNotContain("secret");
        }
    }
}
