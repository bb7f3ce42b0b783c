package io.aplomb.system.platform;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.aplomb.cluster.agent.AgentPaths;
import io.aplomb.cluster.agent.BatchProgram;
import io.aplomb.platform.apply.Source;
import io.aplomb.platform.compile.Artifact;
import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.compile.Instance;
import io.aplomb.platform.compile.LogFiles;
import io.aplomb.system.Launcher;
import io.aplomb.system.RunsConcurrently;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.Ports;
import io.aplomb.testkit.RequiredPrivileges;
import io.aplomb.testkit.SystemTest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the applications' keys for requests, through the generated entry and file server. */
@SystemTest
@RunsConcurrently
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RequestRulesTest {
    private static final String FILE =
            """
    name: local
    machines: {n1: 127.0.0.1, n2: 127.0.0.2}
    entry: {address: 127.0.0.100, cache: true}
    applications:
      wide: {on: n1, command: a, port: %d, host: ["*.example", own.shop.example], compress: false}
      slow: {on: n1, command: a, port: %d, host: slow.example, timeout: 1s}
      shop:
        on: n1
        command: a
        user: root
        port: %d
        health: {path: /ready, port: %d, interval: 5s}
        host: [shop.example, "*.shop.example"]
        redirects: {www.shop.example: shop.example, /old: /new}
        max-body: 1M
        deny: [/config, /a/b/, "*.yml"]
        restrict: {/admin: [127.0.0.8/30, "2001:db8::/32"]}
        static: {/assets: %s}
        static-port: %d
        static-max-age: 1h
    """;
    private static final String SHOP = "shop.example";
    private static final String GZIP = "Accept-Encoding: gzip\r\n";
    private static final String TEXT = "text ".repeat(400);

    private final List<HttpServer> servers = new ArrayList<>();
    private final Map<String, Headers> checks = new ConcurrentHashMap<>();
    private final List<BatchProgram> programs = new ArrayList<>();
    private int port;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        RequiredPrivileges.root();
        Files.createSymbolicLink(directory.resolve("aplomb"), Launcher.built());
        Files.writeString(directory.resolve("a.css"), TEXT);
        String yaml =
                FILE.formatted(
                        serve("wide"),
                        serve("slow"),
                        serve("shop"),
                        serve("management"),
                        directory,
                        Ports.free());
        Source source =
                Source.read(Files.writeString(directory.resolve("platform.yaml"), yaml).toString());
        Desired desired = source.compile(source.contents().main());
        port = Ports.free();
        String text =
                desired.file("n1", Desired.HAPROXY)
                        .replace("bind :80", "bind 127.0.0.1:" + port)
                        .replace(LogFiles.ACCESS, directory + "/access");
        Path file = Files.writeString(directory.resolve("haproxy.cfg"), text);
        run(directory, "files", desired.instances().getLast().definition().parameters());
        run(directory, "entry", Map.of("command", "exec aplomb proxy -db -f " + file));
        Polling.await(
                "a static file",
                () -> get(SHOP, "/assets/a.css", "").endsWith(TEXT),
                () -> get(SHOP, "/assets/a.css", ""));
    }

    @AfterAll
    void stop() throws Exception {
        for (BatchProgram program : programs) {
            program.stop();
        }
        servers.forEach(server -> server.stop(0));
    }

    @ParameterizedTest
    @CsvSource({
        "SHOP.example:80, x-server: shop",
        "a.b.shop.example, x-server: shop",
        "own.shop.example, x-server: wide",
        "myshop.example, x-server: wide",
        "slow.example, x-server: slow",
        "example, HTTP/1.1 404"
    })
    void host_goesToTheMostSpecificName(String host, String expected) {
        assertThat(get(host, "/", "")).containsIgnoringCase(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "403, /config /config/a /CONFIG?a /a//b /%63onfig /%2fconfig /config;a /;a/config /a;x/;y/b",
        "403, /d/a.yml /a%2eyml /a;b.yml /a.yml;b /a.yml/b /%0a%ff.yml /assets/a.yml http://shop.example/config",
        "400, //x/config /./config /x/../config /x/%2e%2e/config /x/..;/config /a%5cb /a\\b /config%00 /a;x%2Fy/b /config/%zz",
        "200, / /configure /x/config /a /a.ymlx /?a=b.yml /a%2Fc /a..b /100%25 /%C3%A9;a=b /.well-known/a"
    })
    void deniedPath_isRefusedInEverySpelling(int status, String targets) {
        assertThat(targets.split(" ", -1))
                .allSatisfy(
                        target ->
                                assertThat(get(SHOP, target, "")).startsWith("HTTP/1.1 " + status));
    }

    @Test
    void deniedPath_afterLongPadding_isRefused_onlyByItsApplication() {
        assertThat(get(SHOP, "/;".repeat(3000) + "/config", "")).startsWith("HTTP/1.1 403");
        assertThat(get("a.example", "/config", "")).startsWith("HTTP/1.1 200");
    }

    @Test
    void restrictedPath_isRefusedToOthers_evenIfCached() {
        assertThat(send("127.0.0.9", "GET /admin/a", SHOP, "")).startsWith("HTTP/1.1 200");
        assertThat(send("127.0.0.9", "GET /admin/a", SHOP, "")).containsIgnoringCase("\nage:");
        assertThat(get(SHOP, "/admin/a", "X-Forwarded-For: 127.0.0.9\r\n"))
                .startsWith("HTTP/1.1 403");
    }

    @Test
    void redirects_keepTheRestOfTheUrl() {
        assertThat(get("www.shop.example", "/a?b", ""))
                .startsWith("HTTP/1.1 308")
                .contains(": http://shop.example/a?b\r");
        assertThat(get(SHOP, "/old?b", "")).startsWith("HTTP/1.1 301").contains(": /new?b\r");
        assertThat(get(SHOP, "/old", "")).contains(": /new\r");
        assertThat(get(SHOP, "/older", "")).startsWith("HTTP/1.1 200");
    }

    @Test
    void body_isRefusedAboveTheLimit() {
        String fields = "Expect: 100-continue\r\nContent-Length: ";
        assertThat(send("127.0.0.1", "POST /", SHOP, fields + "1048577\r\n"))
                .startsWith("HTTP/1.1 413");
    }

    @Test
    void silentInstance_gives504AfterItsTimeout() {
        assertThat(get("slow.example", "/silent", "")).startsWith("HTTP/1.1 504");
    }

    @Test
    void forwardedHost_isThatOfTheRequest() {
        assertThat(get(SHOP + ":81", "/", "X-Forwarded-Host: evil\r\n"))
                .contains("[shop.example:81]")
                .doesNotContain("evil");
        assertThat(get("evil," + SHOP, "/", "")).startsWith("HTTP/1.1 400");
    }

    @Test
    void healthCheck_usesItsPort_andTheForwardingFields() throws Exception {
        Polling.await("a check", () -> !checks.isEmpty(), checks::toString);
        assertThat(checks).containsOnlyKeys("management");
        Headers fields = Objects.requireNonNull(checks.get("management"));
        assertThat(fields.getFirst("X-Forwarded-Host")).isEqualTo(SHOP);
        assertThat(fields.getFirst("X-Forwarded-Proto")).isEqualTo("http");
    }

    @Test
    void text_isCompressedOnlyIfWanted_alsoFromTheCache() {
        assertThat(get(SHOP, "/text", GZIP)).contains(": gzip").doesNotContain(TEXT);
        assertThat(get(SHOP, "/text", GZIP)).contains(": gzip").containsIgnoringCase("\nage:");
        assertThat(get(SHOP, "/text", "")).endsWith(TEXT);
        assertThat(get("a.example", "/text", GZIP)).endsWith(TEXT);
    }

    @Test
    void staticFile_hasALifetime_unlessItIsMissing() {
        assertThat(get(SHOP, "/assets/a.css", GZIP)).contains("max-age=3600", ": gzip");
        assertThat(get(SHOP, "/assets/b.css", ""))
                .startsWith("HTTP/1.1 404")
                .doesNotContain("max-age");
    }

    @Test
    void fileServer_afterARelease_alsoHasThePreviousFiles(@TempDir Path directory)
            throws Exception {
        Files.createSymbolicLink(directory.resolve("aplomb"), Launcher.built());
        int filePort = Ports.free();
        Instance second =
                release(directory, 2, filePort).replacing(release(directory, 1, filePort));
        Map<String, String> parameters =
                release(directory, 3, filePort).replacing(second).definition().parameters();
        parameters.replaceAll(
                (_, value) -> value.replaceAll(Artifact.RELEASES + "/\\w+", directory.toString()));
        run(directory, "releases", parameters);
        Function<String, String> get = path -> send("127.0.0.1", filePort, "GET " + path, SHOP, "");
        Polling.await(
                "the file server",
                () -> get.apply("/a/3.css").endsWith("release 3"),
                () -> get.apply("/a/3.css"));

        assertThat(get.apply("/a/both.css")).endsWith("release 3");
        assertThat(get.apply("/a/2.css?v=1"))
                .startsWith("HTTP/1.1 200")
                .contains("text/css", "max-age=3600", "nosniff")
                .endsWith("release 2");
        assertThat(
                        List.of(
                                "/a/1.css",
                                "/a/.env",
                                "/a/%252eenv",
                                "/a/%252e%252e/secret",
                                "/.aplomb-previous/a/.env"))
                .allSatisfy(path -> assertThat(get.apply(path)).startsWith("HTTP/1.1 404"));
    }

    /** Writes the files of a release, and returns its file server. */
    private static Instance release(Path directory, int number, int filePort) throws IOException {
        Path assets = Files.createDirectories(directory.resolve("v" + number + "/assets"));
        for (String name : List.of(number + ".css", "both.css", ".env", "../secret")) {
            Files.writeString(assets.resolve(name), "release " + number);
        }
        String keys =
                "command: a, user: root, files: v%d, static: {/a: assets}, static-port: %d, static-max-age: 1h"
                        .formatted(number, filePort);
        return new LocalApplication(directory, keys).desired().instances().getLast();
    }

    private void run(Path directory, String name, Map<String, String> parameters) throws Exception {
        Map<String, String> local = new HashMap<>(parameters);
        local.put("log", directory.resolve(name + ".log").toString());
        local.put(
                "command",
                "export PATH=%s:$PATH JAVA_HOME=%s; %s"
                        .formatted(
                                directory,
                                System.getProperty("java.home"),
                                parameters.get("command")));
        BatchProgram program =
                new BatchProgram(
                        AgentPaths.of("n1", directory.resolve("state")), "rules-" + name, local);
        programs.add(program);
        program.start(_ -> "", Duration.ofMinutes(5), () -> {});
    }

    private int serve(String name) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/silent", _ -> {});
        server.createContext("/", exchange -> answer(name, exchange));
        server.start();
        servers.add(server);
        return server.getAddress().getPort();
    }

    private void answer(String name, HttpExchange exchange) throws IOException {
        try (exchange) {
            if (exchange.getRequestURI().getPath().equals("/ready")) {
                checks.put(name, exchange.getRequestHeaders());
            }
            Headers fields = exchange.getResponseHeaders();
            fields.add(
                    "X-Server", name + " " + exchange.getRequestHeaders().get("X-Forwarded-Host"));
            fields.add("Content-Type", "text/html; charset=utf-8");
            fields.add("Cache-Control", "max-age=60");
            exchange.sendResponseHeaders(200, TEXT.length());
            exchange.getResponseBody().write(TEXT.getBytes(StandardCharsets.US_ASCII));
        }
    }

    private String get(String host, String target, String fields) {
        return send("127.0.0.1", "GET " + target, host, fields);
    }

    /** Returns the whole response, or the error. */
    private String send(String client, String request, String host, String fields) {
        return send(client, port, request, host, fields);
    }

    private static String send(
            String client, int port, String request, String host, String fields) {
        try (Socket socket =
                new Socket(
                        InetAddress.ofLiteral("127.0.0.1"),
                        port,
                        InetAddress.ofLiteral(client),
                        0)) {
            socket.setSoTimeout(30_000);
            String head =
                    "%s HTTP/1.1\r\nHost: %s\r\nConnection: close\r\n%s\r\n"
                            .formatted(request, host, fields);
            socket.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
        } catch (IOException failed) {
            return failed.toString();
        }
    }
}
