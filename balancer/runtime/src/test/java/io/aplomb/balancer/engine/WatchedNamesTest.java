package io.aplomb.balancer.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.Polling;
import io.aplomb.testkit.Ports;
import io.aplomb.testkit.ScriptedClient;
import io.aplomb.testkit.ScriptedServer;
import io.aplomb.testkit.SmallNameServer;
import io.aplomb.testkit.Wire;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that server addresses follow DNS, using a real name server. */
class WatchedNamesTest {

    private static final String GET = "GET / HTTP/1.1\r\nHost: h\r\n\r\n";
    private static final String EMPTY = "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n";

    private SmallNameServer names;

    @BeforeEach
    void start() throws IOException {
        names = SmallNameServer.start();
    }

    @AfterEach
    void stop() {
        names.close();
    }

    @Test
    void serverTemplate_distributesTheAddressesOfItsName() throws Exception {
        names.host("app.test", "127.0.0.1", "127.0.0.2");
        String config = configuration("server-template s 3 app.test:8080 %s");
        try (ServerUnderTest proxy = ServerUnderTest.start(config)) {
            await(proxy, servers -> servers.equals(List.of("127.0.0.1", "127.0.0.2", "MAINT")));
            names.host("app.test", "127.0.0.2", "127.0.0.3", "127.0.0.4");
            await(proxy, servers -> servers.containsAll(List.of("127.0.0.3", "127.0.0.4")));
            assertThat(servers(proxy).get(1)).isEqualTo("127.0.0.2");
            proxy.reload(config + "    option redispatch\n");
            assertThat(servers(proxy)).contains("127.0.0.2", "127.0.0.3", "127.0.0.4");
            names.host("app.test");
            await(proxy, servers -> servers.equals(List.of("MAINT", "MAINT", "MAINT")));
            assertThat(proxy.server().command("show info"))
                    .containsPattern("FailedResolutions: [1-9]");
            names.host("app.test", "127.0.0.9");
            await(proxy, servers -> servers.contains("127.0.0.9"));
        }
    }

    @Test
    void server_givenAName_followsIt() throws Exception {
        names.host("app.test", "127.0.0.1");
        names.host("other.test", "127.0.0.2");
        try (ServerUnderTest proxy =
                ServerUnderTest.start(configuration("server s app.test:8080 %s"))) {
            await(proxy, servers -> servers.equals(List.of("127.0.0.1")));
            assertThat(proxy.server().command("set server app/s fqdn a..b"))
                    .startsWith("invalid fqdn");
            assertThat(proxy.server().command("set server app/s fqdn other.test"))
                    .startsWith("app/s changed its FQDN from app.test to other.test");
            await(proxy, servers -> servers.equals(List.of("127.0.0.2")));
        }
    }

    @Test
    void serverWithAnAddress_givenAName_logsAndCountsLikeHaproxy() throws Exception {
        names.host("app.test", "127.0.0.2");
        try (ServerUnderTest proxy =
                ServerUnderTest.start(
                        configuration("server s 127.0.0.1:80 %s\n log ring@buf0 local0"))) {
            assertThat(proxy.server().command("show stat domain resolvers"))
                    .startsWith("# id,pid,sent,send_error,valid,update,")
                    .contains("\nhere,small,0,0,0,0,");

            proxy.server().command("set server app/s fqdn app.test");
            Supplier<String> log = () -> proxy.server().command("show events buf0");
            Polling.await(
                    "the line",
                    () ->
                            log.get()
                                    .contains(
                                            "app/s changed its IP from 127.0.0.1 to 127.0.0.2 by small/here."),
                    log);

            proxy.server().command("set server app/s fqdn other.test");
            assertThat(proxy.server().command("show stat domain resolvers typed"))
                    .contains("N.5.update:MGP:u64:1\n");
        }
    }

    @Test
    void srvRecord_withAdditionalAddresses_needsNoFurtherQuery() throws Exception {
        names.sendAdditionalRecords();
        names.service("_http._tcp.app.test", "one.app.test", 8123, 1);
        try (ServerUnderTest proxy =
                ServerUnderTest.start(configuration("server s _http._tcp.app.test %s"))) {
            await(proxy, servers -> servers.equals(List.of("127.0.0.8")));

            assertThat(proxy.server().command("show servers state app"))
                    .contains(" one.app.test 8123 _http._tcp.app.test ");
        }
    }

    @Test
    void nameServer_overTcp_isQueried() throws Exception {
        names.host("app.test", "127.0.0.5");
        try (ScriptedServer tcp = ScriptedServer.running(names::answerOn);
                ServerUnderTest proxy =
                        ServerUnderTest.start(
                                configuration("server s app.test:8080 %s")
                                        .replaceFirst(
                                                "nameserver .*",
                                                "nameserver here tcp@127.0.0.1:" + tcp.port()))) {
            await(proxy, servers -> servers.equals(List.of("127.0.0.5")));
            assertThat(tcp.acceptedCount()).isPositive();
        }
    }

    @Test
    void srvRecord_setsPortsAndWeights() throws Exception {
        names.service("_http._tcp.app.test", "one.app.test", 8123, 1000);
        names.host("one.app.test", "127.0.0.7");
        try (ServerUnderTest proxy =
                ServerUnderTest.start(
                        configuration("server-template s 2 _http._tcp.app.test %s"))) {
            await(proxy, servers -> servers.equals(List.of("127.0.0.7", "MAINT")));
            assertThat(proxy.server().command("get weight app/s1")).startsWith("4 ");
            assertThat(proxy.server().command("show servers state app")).contains(" 8123 ");
            assertThat(proxy.server().command("show resolvers"))
                    .startsWith("Resolvers section small\n nameserver here:\n  sent:        ")
                    .containsPattern("\n  valid: +[1-9]")
                    .containsPattern("\n  timeout: +0\n");
            assertThat(proxy.server().command("show resolvers other"))
                    .isEqualTo("Can't find that resolvers section");
        }
    }

    @Test
    void requests_onKeepAliveConnections_followAServerThatMoves() throws Exception {
        names.host("one.app.test", "127.0.0.1");
        int port = Ports.free();
        try (ScriptedServer previous = ScriptedServer.listening();
                ScriptedServer next = ScriptedServer.listening()) {
            names.service("_http._tcp.app.test", "one.app.test", previous.port(), 1);
            String config =
                    configuration("server a _http._tcp.app.test %s")
                            + "frontend f\n    bind 127.0.0.1:%d\n    default_backend app\n"
                                    .formatted(port);
            try (ServerUnderTest proxy = ServerUnderTest.start(config)) {
                await(proxy, servers -> servers.equals(List.of("127.0.0.1")));
                try (Wire client = ScriptedClient.connect(port)) {
                    client.send(GET);
                    Wire first = previous.accept();
                    first.readHead();
                    first.send(EMPTY);
                    client.readHead();
                    names.service("_http._tcp.app.test", "one.app.test", next.port(), 1);
                    Supplier<String> state = () -> proxy.server().command("show servers state app");
                    Polling.await(
                            "the new port",
                            () -> state.get().contains(" " + next.port() + " "),
                            state);
                    client.send(GET);
                    Wire second = next.accept();
                    assertThat(second.readHead()).startsWith("GET / ");
                }
            }
        }
    }

    @Test
    void doResolve_inRules_choosesTheDestination() throws Exception {
        names.host("one.test", "127.0.0.1");
        int port = Ports.free();
        int tcpPort = Ports.free();
        try (ScriptedServer one = ScriptedServer.listening();
                ServerUnderTest _ =
                        ServerUnderTest.start(
                                configuration("server any 0.0.0.0:%d".formatted(one.port()) + " %s")
                                        + RULES.formatted(port, tcpPort, one.port()))) {
            try (Wire client = ScriptedClient.connect(port)) {
                client.send("GET /lost HTTP/1.1\r\nHost: two.test\r\n\r\n");
                assertThat(client.readHead()).startsWith("HTTP/1.1 404 ");
                client.send("GET /found HTTP/1.1\r\nHost: ONE.test:8080\r\n\r\n");
                Wire server = one.accept();
                assertThat(server.readHead()).startsWith("GET /found ");
                server.send(EMPTY);
                assertThat(client.readHead()).startsWith("HTTP/1.1 200 ");
            }
            try (Wire client = ScriptedClient.connect(tcpPort)) {
                client.send("hello\n");
                assertThat(one.accept().readUntil("\n")).isEqualTo("hello\n");
            }
        }
    }

    @Test
    void rule_waitingDuringAReload_getsItsAnswer() throws Exception {
        names.host("one.test", "127.0.0.5");
        int port = Ports.free();
        try (ScriptedServer tcp = ScriptedServer.listening()) {
            String config =
                    """
                    resolvers slow
                        nameserver here tcp@127.0.0.1:%d
                        timeout retry 1m
                    frontend web
                        bind 127.0.0.1:%d
                        http-request do-resolve(txn.to,slow,ipv4) str(one.test)
                        http-request return content-type a/b lf-string to=%%[var(txn.to)]
                    """
                            .formatted(tcp.port(), port);
            try (ServerUnderTest proxy = ServerUnderTest.start(config);
                    Wire client = ScriptedClient.connect(port).send(GET);
                    Wire _ = tcp.accept()) {
                proxy.reload(config);

                names.answerOn(tcp.accept());
                assertThat(client.readMessage()).endsWith("to=127.0.0.5");
            }
        }
    }

    private static final String RULES =
            """
            frontend web
                bind 127.0.0.1:%d
                http-request do-resolve(txn.to,small,ipv4) hdr(host),host_only
                http-request return status 404 unless { var(txn.to) -m found }
                http-request set-dst var(txn.to)
                default_backend app
            listen plain
                mode tcp
                bind 127.0.0.1:%d
                tcp-request inspect-delay 10s
                tcp-request content do-resolve(sess.to,small,ipv4) str(one.test)
                tcp-request content set-dst var(sess.to)
                tcp-request content reject unless { dst 127.0.0.1 } { var(sess.to) -m found }
                server any 0.0.0.0:%d
            """;

    private String configuration(String server) {
        return """
        resolvers small
            nameserver here 127.0.0.1:%d
            timeout resolve 20ms
            timeout retry 10s
            hold nx 100ms
            hold other 100ms
        backend app
            %s
        """
                .formatted(names.port(), server.formatted("resolvers small init-addr none"));
    }

    private static void await(ServerUnderTest proxy, Predicate<List<String>> expected)
            throws Exception {
        Polling.await(
                "the wanted servers",
                () -> expected.test(servers(proxy)),
                () -> servers(proxy).toString());
    }

    /**
     * Returns each server's address, or that it is waiting for one. State flag 64 only means that
     * it was renamed.
     */
    private static List<String> servers(ServerUnderTest proxy) {
        return proxy.server()
                .command("show servers state app")
                .lines()
                .filter(line -> line.matches("\\d+ app .*"))
                .map(line -> Arrays.asList(line.split(" ")))
                .map(fields -> fields.get(6).matches("0|64") ? fields.get(4) : "MAINT")
                .toList();
    }
}
