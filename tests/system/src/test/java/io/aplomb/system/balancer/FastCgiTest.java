package io.aplomb.system.balancer;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.system.DocumentedFile;
import io.aplomb.system.RunsConcurrently;
import io.aplomb.testkit.Ports;
import io.aplomb.testkit.SystemTest;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the PHP configuration of docs/guides/load-balancer.md with a real {@code php-fpm}. Neither
 * applications nor clients may see a difference from HAProxy.
 */
@Timeout(120)
@SystemTest
@RunsConcurrently
class FastCgiTest {

    private static final String PAGE = "docs/guides/load-balancer.md";

    /**
     * Script that prints the request it received, except ports and the balancer's name, which
     * necessarily differ.
     */
    private static final String INDEX =
            """
            <?php
            foreach (['REMOTE_PORT', 'SERVER_PORT', 'SERVER_NAME', 'HTTP_HOST', 'SERVER_SOFTWARE',
                    'REQUEST_TIME', 'REQUEST_TIME_FLOAT'] as $name) {
                unset($_SERVER[$name]);
            }
            ksort($_SERVER);
            header('X-Method: ' . $_SERVER['REQUEST_METHOD']);
            echo json_encode($_SERVER), md5(file_get_contents('php://input'));
            """;

    private static final String OTHER =
            """
            <?php
            switch ($_GET['do']) {
                case 'redirect': header('Location: /elsewhere'); break;
                case 'fail': http_response_code(500); error_log('it broke'); echo 'sorry'; break;
                case 'unchanged': http_response_code(304); break;
                case 'much': echo str_repeat('0123456789', 200000); break;
                case 'slow': echo 'one'; flush(); usleep(20000); echo 'two'; break;
            }
            """;

    /** Two servers whose checks have different results. */
    private static final String CHECKED =
            """
            backend answering
                option log-health-checks
                use-fcgi-app site
                option httpchk GET /ping
                http-check expect string pong
                server s %1$s proto fcgi check inter 500
            backend missing
                option log-health-checks
                use-fcgi-app site
                option httpchk GET /nothing.php
                server s %1$s proto fcgi check inter 500
            """;

    /** Fields for body framing and timing, which are not visible beyond the connection. */
    private static final Set<String> CONNECTION_FIELDS =
            Set.of("date", "content-length", "transfer-encoding", "connection");

    @TempDir private static Path directory;

    private static PhpApplication php;
    private static RunningProxy aplomb;
    private static RunningProxy haproxy;
    private static int aplombPort;
    private static int haproxyPort;

    @BeforeAll
    static void start() throws Exception {
        Path scripts = Files.createDirectory(directory.resolve("www"));
        Files.writeString(scripts.resolve("index.php"), INDEX);
        Files.writeString(scripts.resolve("other.php"), OTHER);
        php = PhpApplication.start(directory);
        haproxyPort = Ports.free();
        haproxy =
                RunningProxy.haproxy(
                        Files.createDirectory(directory.resolve("haproxy")),
                        configuration(haproxyPort),
                        haproxyPort);
        aplombPort = Ports.free();
        aplomb =
                RunningProxy.serving(
                        Files.createDirectory(directory.resolve("aplomb")),
                        configuration(aplombPort),
                        aplombPort);
    }

    @AfterAll
    static void stop() {
        for (java.io.Closeable each : new java.io.Closeable[] {aplomb, haproxy, php}) {
            try {
                if (each != null) {
                    each.close();
                }
            } catch (IOException impossible) {
                throw new AssertionError(impossible);
            }
        }
    }

    private static String configuration(int port) throws IOException {
        return (DocumentedFile.text(PAGE, "php.cfg") + CHECKED.formatted(php.socket()))
                .replace("127.0.0.1:514 local0", "stdout format raw local0")
                .replace("127.0.0.1:8080", "127.0.0.1:" + port)
                .replace("/run/php/php-fpm.sock", php.socket().toString())
                .replace("/var/www/html", directory.resolve("www").toString());
    }

    /** Status, fields and body of a response. */
    private record Response(int status, Map<String, String> fields, String body) {

        static Response of(HttpResponse<String> response) {
            Map<String, String> fields = new TreeMap<>();
            response.headers()
                    .map()
                    .forEach((name, values) -> fields.put(name, String.join(", ", values)));
            fields.keySet().removeAll(CONNECTION_FIELDS);
            return new Response(response.statusCode(), fields, response.body());
        }
    }

    private static Response send(int port, String method, String path, String body)
            throws IOException, InterruptedException {
        HttpRequest.BodyPublisher publisher =
                switch (body) {
                    case "" -> BodyPublishers.noBody();
                    case "chunks" ->
                            BodyPublishers.fromPublisher(BodyPublishers.ofString("a=b&c=d"));
                    case "large" -> BodyPublishers.ofString("0123456789".repeat(300_000));
                    default -> BodyPublishers.ofString(body);
                };
        HttpRequest request =
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                        .version(HttpClient.Version.HTTP_1_1)
                        .method(method, publisher)
                        .header("Content-Type", "text/plain")
                        .header("Authorization", "Basic YWxpY2U6c2VjcmV0")
                        .header("X-Forwarded-For", "192.0.2.1")
                        .header("X_Forwarded_For", "198.51.100.9")
                        .header("Proxy", "http://evil.example")
                        .expectContinue(body.equals("large"))
                        .build();
        try (HttpClient client = HttpClient.newHttpClient()) {
            return Response.of(client.send(request, BodyHandlers.ofString()));
        }
    }

    @ParameterizedTest(name = "{0} {1} {2}")
    @CsvSource({
        "GET, /, '', 200",
        "GET, /?a=b&c=%20, '', 200",
        "GET, /index.php/a%20b/c?d, '', 200",
        "HEAD, /index.php, '', 200",
        "POST, /index.php, a=b, 200",
        "PUT, /index.php, chunks, 200",
        "POST, /index.php, large, 200",
        "GET, /other.php?do=redirect, '', 302",
        "GET, /other.php?do=fail, '', 500",
        "GET, /other.php?do=unchanged, '', 304",
        "GET, /other.php?do=much, '', 200",
        "GET, /other.php?do=slow, '', 200",
        "GET, /nothing.php, '', 404",
        "GET, /ping, '', 200",
    })
    void request_getsTheSameResponseAsFromHaproxy(
            String method, String path, String body, int status) throws Exception {
        Response response = send(aplombPort, method, path, body);

        assertThat(response.status()).isEqualTo(status);
        assertThat(response).isEqualTo(send(haproxyPort, method, path, body));
    }

    @Test
    void invalidScriptName_isTheClientsError_unlikeWithHaproxy() throws Exception {
        assertThat(send(aplombPort, "GET", "/index%0a.php", "").status()).isEqualTo(400);
        assertThat(send(haproxyPort, "GET", "/index%0a.php", "").status()).isEqualTo(500);
    }

    @Test
    void checks_useFastCgi() throws Exception {
        for (RunningProxy proxy : new RunningProxy[] {aplomb, haproxy}) {
            proxy.awaitLog(
                    "Health check for server answering/s succeeded, reason: Layer7 check passed,"
                            + " code: 200");
            proxy.awaitLog("reason: Layer7 wrong status, code: 404, info: \"Not Found\"");
        }
    }

    @Test
    void errorsOfScripts_areInTheLog() throws Exception {
        for (RunningProxy proxy : new RunningProxy[] {aplomb, haproxy}) {
            send(proxy == aplomb ? aplombPort : haproxyPort, "GET", "/other.php?do=fail", "");
            proxy.awaitLog("PHP message: it broke");
        }
    }
}
