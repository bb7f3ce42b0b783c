package io.aplomb.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.console.access.Role;
import io.aplomb.testkit.HostileRequests;
import io.aplomb.testkit.ScriptedClient;
import io.aplomb.testkit.Wire;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the console with malicious requests, sent as raw bytes. */
class HostileClientTest {

    private static final String HOST = "Host: localhost\r\n";

    @TempDir private static Path directory;
    private static RunningConsole console;

    @BeforeAll
    static void start() throws Exception {
        console = RunningConsole.start(directory);
    }

    @AfterAll
    static void end() {
        console.close();
    }

    /**
     * Returns the response's head and body, and checks that the connection is closed where
     * required.
     */
    private static String answer(String request) {
        try (Wire wire = ScriptedClient.connect(console.port())) {
            return wire.send(request).readMessage();
        }
    }

    @Test
    void oddRequests_getNoInternalError(@TempDir Path own) throws Exception {
        try (RunningConsole target = RunningConsole.start(own)) {
            List<String> paths = new ArrayList<>(List.of("/", "/metrics"));
            for (String path :
                    target.read("/openapi.json")
                            .getAsJsonObject()
                            .getAsJsonObject("paths")
                            .keySet()) {
                for (String name : List.of("a", "shop", "%00%ff", "-1", "9".repeat(30))) {
                    paths.add(RunningConsole.API + path.replaceAll("\\{\\w+}", name));
                }
            }
            HostileRequests requests =
                    new HostileRequests(paths.toArray(String[]::new))
                            .withMembers(
                                    "token", "name", "role", "machine", "weight", "text", "seen",
                                    "version", "alsoOn", "toNode");

            assertThat(requests.internalErrors(target.port(), 300)).isEmpty();
            requests.withFields(
                    "Authorization: Bearer " + target.token(Role.ADMIN),
                    "Content-Type: application/json");
            assertThat(requests.internalErrors(target.port(), 2_000)).isEmpty();
        }
    }

    /** A front proxy might use the other length, which would allow request smuggling. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "Content-Length: 4\r\nTransfer-Encoding: chunked\r\n",
                "Content-Length: 4\r\nContent-Length: 5\r\n",
                "Transfer-Encoding: chunked\r\nTransfer-Encoding: identity\r\n",
                "Transfer-Encoding: xchunked\r\n",
                "Transfer-Encoding : chunked\r\n",
                "Content-Length: -1\r\n"
            })
    void requestWithTwoLengths_isRefusedAndTheConnectionClosed(String fields) {
        try (Wire wire = ScriptedClient.connect(console.port())) {
            wire.send("POST /api/v1/session HTTP/1.1\r\n" + HOST + fields + "\r\n");
            wire.send("0\r\n\r\nGET /api/v1/openapi.json HTTP/1.1\r\n" + HOST + "\r\n");
            assertThat(wire.readToEnd())
                    .matches("(?s)HTTP/1.1 (400|501) .*")
                    .containsOnlyOnce("HTTP/1.1")
                    .containsIgnoringCase("Connection: close");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/../../../etc/passwd",
                "/%2e%2e/%2e%2e/Console.class",
                "/..%2fConsole.class",
                "//etc/passwd",
                "/lib/../../Console.class",
                "/Console.class",
                "/lib/lit-html/package.json",
                "/index.html%00.js",
                "/api/v1/../../index.html",
                "/api/v1/configurations/balancer-1/..%2f..%2fetc%2fpasswd",
            })
    void pathTraversal_isRefused(String path) {
        String answer =
                answer(
                        "GET %s HTTP/1.1\r\n%sAuthorization: Bearer %s\r\n\r\n"
                                .formatted(path, HOST, console.token(Role.ADMIN)));
        assertThat(answer).matches("(?s)HTTP/1.1 40[04] .*").doesNotContain("root:", "CAFEBABE");
    }

    @Test
    void oversizedHead_isCutOff() {
        try (Wire wire = ScriptedClient.connect(console.port())) {
            wire.send("GET / HTTP/1.1\r\n" + HOST);
            String rest = "";
            try {
                for (int i = 0; i < 100; i++) {
                    wire.send("X-" + i + ": " + "x".repeat(1_000) + "\r\n");
                }
            } catch (java.io.UncheckedIOException closed) {
                rest = String.valueOf(closed.getMessage());
            }
            assertThat(wire.readToEnd()).as(rest).doesNotContain("200 OK");
        }
    }

    @Test
    void unknownHostName_isRefused() {
        assertThat(answer("GET /api/v1/openapi.json HTTP/1.1\r\nHost: evil.example\r\n\r\n"))
                .startsWith("HTTP/1.1 421 ");
        assertThat(answer("GET / HTTP/1.1\r\nHost: 127.0.0.1.evil.example\r\n\r\n"))
                .startsWith("HTTP/1.1 421 ");
        assertThat(answer("GET /api/v1/openapi.json HTTP/1.1\r\n\r\n")).startsWith("HTTP/1.1 400 ");
    }

    @Test
    void crossSiteRequest_withSessionCookie_isRefused() throws Exception {
        String path = "/api/v1/nodes/balancer-1/standby";
        for (String field :
                new String[] {"Sec-Fetch-Site: same-site", "Origin: http://localhost:1"}) {
            String answer =
                    answer(
                            "POST %s HTTP/1.1\r\n%sAuthorization: Bearer %s\r\n%s\r\n\r\n"
                                    .formatted(path, HOST, console.token(Role.ADMIN), field));
            assertThat(answer).startsWith("HTTP/1.1 403 ").contains("Cross-site request");
        }
        assertThat(console.read("/audit?lines=1").toString()).contains("Cross-site request");
    }

    @Test
    void upgrade_isNotFollowed() {
        String upgrade =
                "Connection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\n";
        assertThat(answer("GET /api/v1/events HTTP/1.1\r\n" + HOST + upgrade + "\r\n"))
                .startsWith("HTTP/1.1 401 ");
    }

    @Test
    void nameWithLineBreaks_injectsNoHeader() {
        String answer =
                answer(
                        "DELETE /api/v1/tokens/x%%0d%%0aSet-Cookie:a=b HTTP/1.1\r\n%sAuthorization: Bearer %s\r\n\r\n"
                                .formatted(HOST, console.token(Role.ADMIN)));
        assertThat(answer).startsWith("HTTP/1.1 404 ").doesNotContain("\nSet-Cookie");
    }

    @Test
    void bomb_isNotUnpacked() throws Exception {
        String deep = "{\"token\":" + "[".repeat(2_000);
        String long_ = "{\"token\":\"" + "x".repeat(8_000) + "\"}";
        assertThat(console.ask(Optional.empty(), "POST", "/session", deep).statusCode())
                .isEqualTo(400);
        assertThat(console.ask(Optional.empty(), "POST", "/session", long_).statusCode())
                .isEqualTo(413);
        String deepest = "{\"why\":" + "{\"a\":".repeat(500_000);
        String document = "/configurations/balancer-1/haproxy.cfg";
        assertThat(console.ask(Optional.of(Role.ADMIN), "PUT", document, deepest).statusCode())
                .isEqualTo(400);
    }
}
