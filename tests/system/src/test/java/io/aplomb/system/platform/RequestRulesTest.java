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
import io.aplomb.testkit.ScriptedClient;
import io.aplomb.testkit.SystemTest;
import io.aplomb.testkit.Wire;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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
                health: {path: "/ready?title=Special:A&b='$c'", port: %d, interval: 5s}
                host: [shop.example, "*.shop.example"]
                redirects: {www.shop.example: shop.example, /old: /new}
                max-body: 1M
                deny: [/config, /a/b/, "*.yml"]
                restrict: {/admin: [127.0.0.8/30, "2001:db8::/32"]}
                unbuffered: /live
                headers:
                  "*": {Content-Security-Policy: "%s", X-Frame-Options: DENY}
                  /embed: {X-Frame-Options: ""}
                  /assets: {X-Frame-Options: SAMEORIGIN, Expires: never}
                static: {/assets: %s}
                static-port: %d
                static-max-age: 1h
            """;
    private static final String POLICY =
            "default-src 'self' $HOME 100% %[src] #" + "a".repeat(3000);
    private static final String SHOP = "shop.example";
    private static final String GZIP = "Accept-Encoding: gzip\r\n";
    private static final String TEXT = "text ".repeat(400);

    private final List<HttpServer> servers = new ArrayList<>();
    private final Map<String, Headers> checks = new ConcurrentHashMap<>();
    private final List<String> uploads = new CopyOnWriteArrayList<>();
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
                        POLICY,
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
        "403, /config /config/a /CONFIG?a /a//b /%63onfig /%2fconfig /config;a /;a/config /a;x/;y/b /a%5cb /config%5Ca",
        "403, /d/a.yml /a%2eyml /a;b.yml /a.yml;b /a.yml/b /%0a%ff.yml /assets/a.yml http://shop.example/config",
        "400, //x/config /./config /x/../config /x/%2e%2e/config /x/..;/config /x%5c..%5cconfig /%5cx/config /;a%5cb/config /config#a /a\\b /config%00 /a;x%2Fy/b /config/%zz",
        "200, / /configure /x/config /a /a.ymlx /?a=b.yml /a%2Fc /wiki/A%5CB /a..b /100%25 /%C3%A9;a=b /.well-known/a"
    })
    void deniedPath_isRefusedInEverySpelling(int status, String targets) {
        assertThat(targets.split(" ", -1))
                .allSatisfy(target ->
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
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "evil," + SHOP,
                SHOP + ":@evil.test",
                SHOP + ":80@evil.test",
                "evil.test/." + SHOP,
                "evil.test#." + SHOP,
                "evil.test\\." + SHOP,
                "evil.test%2f." + SHOP,
                "evil.test ." + SHOP
            })
    void host_thatIsNotANameWithAPort_gets400(String host) {
        assertThat(get(host, "/", "")).startsWith("HTTP/1.1 400");
        assertThat(get("[::1]:80", "/", "")).startsWith("HTTP/1.1 404");
    }

    @Test
    void tunnel_andTargetWithAUser_get400() {
        String wide = "a.example:80";
        assertThat(send("127.0.0.1", "CONNECT " + wide, wide, "")).startsWith("HTTP/1.1 400 Bad r");
        assertThat(get(SHOP, "http://x\\config\\@" + SHOP + "/", ""))
                .startsWith("HTTP/1.1 400 Bad r");
        assertThat(get(SHOP, "http://x@" + SHOP + "/", "")).startsWith("HTTP/1.1 400");
        assertThat(get(SHOP, "http://" + SHOP + "/@a//b@c", "")).startsWith("HTTP/1.1 200");
        assertThat(get(SHOP, "/a?b=http://c@d", "")).startsWith("HTTP/1.1 200");
    }

    @Test
    void headers_areThoseOfTheLongestPattern_inEveryResponseOfTheApplication() {
        String policy = "content-security-policy: " + POLICY + "\r";
        assertThat(get(SHOP, "/large", "Cookie: a\r\n")).contains(" 200 ", policy, ": DENY");
        assertThat(get(SHOP, "/%65mbed/a", "")).contains(policy).doesNotContain(": DENY");
        assertThat(get(SHOP, "/%65mbed/a", "")).contains(policy, "\nage:").doesNotContain(": DENY");
        assertThat(get(SHOP, "/upload.html", ""))
                .contains(policy, "content-security-policy: img-src *; sandbox, font-src *\r");
        assertThat(get(SHOP, "/config", "")).contains(" 403 ", policy);
        assertThat(get(SHOP, "/assets/a.css", "")).contains(": SAMEORIGIN", "expires: never");
        assertThat(get(SHOP, "/assets/b.css", "")).contains(": SAMEORIGIN").doesNotContain("never");
        assertThat(get("a.example", "/", "")).doesNotContain(policy, "strict-transport-security");
    }

    @Test
    void hsts_isSentOnlyToClientsOfHttps_unlessTheFileSetsIt(@TempDir Path directory)
            throws Exception {
        Files.createSymbolicLink(directory.resolve("aplomb"), Launcher.built());
        Path certificate =
                Launcher.built().resolveSibling("balancer/runtime/src/test/resources/pki/a.pem");
        Files.copy(certificate, directory.resolve("a.pem"));
        int entryPort = Ports.free();
        Path file =
                new LocalApplication(
                                directory,
                                "address: 127.0.0.100, trusted-proxies: 127.0.0.1, tls: {certificate: %s/a.pem}"
                                        .formatted(directory),
                                "command: a, deny: '*', headers: {/old: {Strict-Transport-Security: max-age=0}}")
                        .writeEntry(entryPort);
        Files.writeString(
                file,
                Files.readString(file).replace("bind :443", "bind 127.0.0.1:" + Ports.free()));
        run(directory, "tls", Map.of("command", "exec aplomb proxy -db -f " + file));
        String https = "X-Forwarded-Proto: https\r\n";
        Supplier<String> plain = () -> send("127.0.0.2", entryPort, "GET /", SHOP, https);
        Polling.await("the redirect", () -> plain.get().contains(" 308 "), plain::get);

        assertThat(plain.get()).doesNotContain("max-age");
        assertThat(send("127.0.0.2", entryPort, "GET /", SHOP + ":@evil", "")).contains(" 400 ");
        assertThat(send("127.0.0.1", entryPort, "GET /", SHOP, https))
                .contains("strict-transport-security: max-age=31536000\r");
        assertThat(send("127.0.0.1", entryPort, "GET /old", SHOP, https))
                .contains("max-age=0\r")
                .doesNotContain("31536000");
    }

    @Test
    void unfinishedBody_reachesTheInstanceOnlyOnAnUnbufferedPath() throws Exception {
        String rest =
                " HTTP/1.1\r\nHost: shop.example\r\nContent-Length: 9\r\nContent-Type: application/grpc\r\n\r\na";
        try (Wire _ = ScriptedClient.connect(port).send("POST /upload" + rest);
                Wire _ = ScriptedClient.connect(port).send("POST /live/a" + rest)) {
            Polling.await("the streamed request", () -> !uploads.isEmpty(), uploads::toString);

            assertThat(uploads).containsExactly("/live/a");
        }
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
    void requestOfAnotherSite_withCredentials_getsNothingCompressed() {
        String crossSite = GZIP + "Sec-Fetch-Site: cross-site\r\n";
        assertThat(get(SHOP, "/page", crossSite + "Cookie: a=b\r\n")).endsWith(TEXT);
        assertThat(get(SHOP, "/page", crossSite + "Authorization: Basic YTpi\r\n")).endsWith(TEXT);
        assertThat(get(SHOP, "/page", crossSite)).contains(": gzip");
        assertThat(get(SHOP, "/page", GZIP + "Cookie: a=b\r\n")).contains(": gzip");
    }

    @Test
    void responseWithoutALifetime_isNotGivenToAnotherUser() {
        assertThat(get(SHOP, "/account", "X-Api-Key: ada\r\n")).contains("[ada]");
        assertThat(get(SHOP, "/account", "X-Api-Key: bob\r\n")).contains("[bob]");
    }

    @Test
    void connectionToAnInstance_servesOneClient() {
        String twice = "GET /port HTTP/1.1\r\nHost: a.example\r\n\r\nGET /port";
        List<String> ports =
                Pattern.compile("(?i)x-port: (\\d+)")
                        .matcher(
                                send("127.0.0.1", twice, "a.example", "")
                                        + send("127.0.0.9", twice, "a.example", ""))
                        .results()
                        .map(found -> found.group(1))
                        .toList();

        assertThat(ports).hasSize(4);
        assertThat(ports.subList(0, 2)).doesNotContainAnyElementsOf(ports.subList(2, 4));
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
                                "/a/2.css%3F",
                                "/a/2.css%3Fv=1",
                                "/a/.env",
                                "/a/%252eenv",
                                "/a/%252e%252e/secret",
                                "/.aplomb-previous/a/.env"))
                .allSatisfy(path -> assertThat(get.apply(path)).startsWith("HTTP/1.1 404"));

        programs.removeLast().stop();
        Files.getFileAttributeView(
                        directory.resolve(".cache/aplomb-static-web"),
                        BasicFileAttributeView.class,
                        LinkOption.NOFOLLOW_LINKS)
                .setTimes(FileTime.from(Instant.now().minus(Duration.ofMinutes(17))), null, null);
        run(directory, "later", parameters);
        Polling.await(
                "the file server",
                () -> get.apply("/a/3.css").endsWith("release 3"),
                () -> get.apply("/a/3.css"));
        assertThat(get.apply("/a/2.css")).startsWith("HTTP/1.1 404");

        Files.writeString(directory.resolve("v3/assets/.htaccess"), "Require all denied");
        assertThat(get.apply("/a/3.css")).startsWith("HTTP/1.1 403");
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
                "export PATH=%s:$PATH HOME=%<s JAVA_HOME=%s; %s"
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
            if (exchange.getRequestURI().toString().equals("/ready?title=Special:A&b='$c'")) {
                checks.put(name, exchange.getRequestHeaders());
            } else if (exchange.getRequestMethod().equals("POST")) {
                uploads.add(exchange.getRequestURI().getPath());
            }
            String text = TEXT.repeat(exchange.getRequestURI().getPath().equals("/large") ? 50 : 1);
            Headers fields = exchange.getResponseHeaders();
            fields.add(
                    "X-Server", name + " " + exchange.getRequestHeaders().get("X-Forwarded-Host"));
            fields.add("Content-Type", "text/html; charset=utf-8");
            fields.add("X-Port", "" + exchange.getRemoteAddress().getPort());
            switch (exchange.getRequestURI().getPath()) {
                case "/account" ->
                        fields.add(
                                "ETag",
                                "\"%s\"".formatted(exchange.getRequestHeaders().get("X-Api-Key")));
                case "/upload.html" ->
                        fields.put(
                                "Content-Security-Policy",
                                List.of("img-src *; sandbox", "font-src *"));
                case "/port" -> {}
                default -> fields.add("Cache-Control", "max-age=60");
            }
            exchange.sendResponseHeaders(200, text.length());
            exchange.getResponseBody().write(text.getBytes(StandardCharsets.US_ASCII));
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
