package io.aplomb.monitoring.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.aplomb.base.SourcePosition;
import io.aplomb.monitoring.model.Service.Invocation;
import io.aplomb.monitoring.model.ServiceName;
import io.aplomb.monitoring.watch.Effect;
import io.aplomb.testkit.FakeSmtpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what the recipients of the built-in alerts receive. */
class BuiltInAlertsTest {
    private static final Instant AT = Instant.ofEpochMilli(1_800_000_002_500L);

    /** The start of a text, with the line break escaped as in JSON. */
    private static final String TIMESTAMP =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'\\n'HH:mm:ss.SSS", Locale.ROOT)
                    .format(AT.atZone(ZoneId.systemDefault()));

    @Test
    void webhook_failure_hasTheFormOfAFailedClusterResource() throws Exception {
        String line = "web:http: monitor on mon1 failed: error (www1 <down>)";
        String expected =
                """
                {"cluster":"mon1","cluster_id":"mon1","status":"alarm","incident":1800000000000,\
                "subject":"ALARM: %1$s",\
                "text":"[mon1] ALARM: %1$s\\n\\n%2$s  %1$s\\n\\nIncident 1800000000000. Cluster mon1, reported by mon1.\\n",\
                "told_by":"mon1","events":[{"number":1800000002500,"at":"2027-01-15T08:00:02.500Z",\
                "kind":"resource","node":"mon1","rsc":"web:http","task":"monitor","interval":"0",\
                "desc":"error","status":"0","rc":"1","target_rc":"0","exec_time":"0"}]}\
                """;
        assertThat(post("failure", "lang=en")).isEqualTo(expected.formatted(line, TIMESTAMP));
    }

    @Test
    void webhook_recoveryInFrench_givesTheDuration() throws Exception {
        assertThat(post("up", "lang=fr"))
                .contains("fin d'alerte : web:http est rétabli, après 2,500 s")
                .contains("Cluster mon1, signalé par mon1.")
                .endsWith("\"kind\":\"resource\",\"rsc\":\"web:http\",\"desc\":\"recovered\"}]}");
    }

    @Test
    void mail_hasTheFormatOfMon_andIsRetried() throws Exception {
        try (FakeSmtpServer server = new FakeSmtpServer();
                BuiltInAlerts alerts = new BuiltInAlerts("mon1", NodeAttributes.NONE)) {
            server.rejectAsBusy(1);
            alerts.send(
                    alert(
                            "failure",
                            invocation(
                                    "mail.alert",
                                    "ops@example.org",
                                    "server=127.0.0.1:" + server.port())));
            assertThat(server.next())
                    .contains(
                            "MAIL FROM:<aplomb@mon1>",
                            "RCPT TO:<ops@example.org>",
                            "X-Mon-Alert: failure",
                            "Group                 : web")
                    .anyMatch(line -> line.startsWith("Subject: ALERT web/http: www1 <down> ("));
        }
    }

    @Test
    void unknownOption_isReportedWithTheKnownOnes() {
        assertThat(BuiltInAlerts.problem(invocation("webhook.alert", "http://127.0.0.1/", "a=b")))
                .isEqualTo(
                        "unknown option a=; the options are ca-file header. lang retries secret-file token-file");
    }

    @Test
    void health_followsTheExitStatus() throws Exception {
        List<String> set = new ArrayList<>();
        try (BuiltInAlerts alerts =
                new BuiltInAlerts("mon1", (name, value) -> set.add(name + "=" + value))) {
            alerts.send(alert("failure", invocation("health.alert"), 1));
            alerts.send(alert("failure", invocation("health.alert"), 2));
            alerts.send(alert("up", invocation("health.alert"), 0));
            alerts.send(alert("failure", invocation("health.alert", "red"), 1));
            alerts.send(alert("failure", invocation("health.alert", "red"), 127));
            alerts.send(alert("test", invocation("health.alert"), 2));
        }

        assertThat(set)
                .isEqualTo(
                        Stream.of("yellow", "red", "green", "red", "yellow")
                                .map("#health-web-http="::concat)
                                .toList());
    }

    @Test
    void shutdown_runsOnlyWhenAMonitorReportsAFailedDevice(@TempDir Path directory)
            throws Exception {
        Path halted = directory.resolve("halted");
        Invocation shutdown = invocation("shutdown.alert", "touch", halted.toString());
        try (BuiltInAlerts alerts = new BuiltInAlerts("mon1", NodeAttributes.NONE)) {
            alerts.send(alert("failure", shutdown, 1));
            alerts.send(alert("failure", shutdown, 127));
            alerts.send(alert("test", shutdown, 2));
            alerts.send(alert("trap", shutdown, 2));
            assertThat(halted).doesNotExist();

            alerts.send(alert("failure", shutdown, 2));
            assertThat(halted).exists();
        }
    }

    private static String post(String kind, String option) throws Exception {
        CompletableFuture<String> body = new CompletableFuture<>();
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 1);
        server.createContext(
                "/",
                exchange -> {
                    body.complete(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
                    exchange.sendResponseHeaders(204, -1);
                    exchange.close();
                });
        server.start();
        try (BuiltInAlerts alerts = new BuiltInAlerts("mon1", NodeAttributes.NONE)) {
            String url = "http://127.0.0.1:" + server.getAddress().getPort() + "/";
            alerts.send(alert(kind, invocation("webhook.alert", url, option)));
            return body.get();
        } finally {
            server.stop(0);
        }
    }

    private static Invocation invocation(String program, String... arguments) {
        return new Invocation(
                program, List.of(arguments), false, new SourcePosition("mon.cf", 1, 1));
    }

    private static Effect.RunAlert alert(String kind, Invocation invocation) {
        return alert(kind, invocation, 1);
    }

    private static Effect.RunAlert alert(String kind, Invocation invocation, int exit) {
        return new Effect.RunAlert(
                new ServiceName("web", "http"),
                kind,
                "",
                invocation,
                List.of("www1"),
                AT.toEpochMilli(),
                Map.of("MON_FIRST_FAILURE", "1800000000", "MON_RETVAL", Integer.toString(exit)),
                "www1 <down>\ndetail\n");
    }
}
