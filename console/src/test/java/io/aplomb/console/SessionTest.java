package io.aplomb.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.console.access.Role;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests browser sessions and their protections. */
class SessionTest {

    private static final String KEY = "Aplomb-Session-Key";
    private static final Pattern INLINE_SCRIPT =
            Pattern.compile("<script(?![^>]*\\ssrc=)|\\son[a-z]+=|javascript:");

    @TempDir private Path directory;
    private RunningConsole console;

    @BeforeEach
    void start() throws Exception {
        console = RunningConsole.start(directory);
    }

    @AfterEach
    void end() {
        console.close();
    }

    private static String logIn(String token) {
        return "{\"token\":\"" + token + "\"}";
    }

    private HttpRequest.Builder withCookie(HttpResponse<?> login, String method, String path) {
        String cookie = login.headers().firstValue("Set-Cookie").orElseThrow();
        return console.request(method, RunningConsole.API + path, "")
                .header("Cookie", cookie.substring(0, cookie.indexOf(';')));
    }

    private HttpResponse<String> inSession(HttpResponse<?> login, String method, String path)
            throws Exception {
        return console.send(
                withCookie(login, method, path)
                        .header(KEY, login.headers().firstValue(KEY).orElseThrow()));
    }

    /** A browser sends the cookie to every port of the host, so any local user can obtain it. */
    @Test
    void cookieOrKeyAlone_grantsNothing() throws Exception {
        var answer =
                console.ask(Optional.empty(), "POST", "/session", logIn(console.token(Role.ADMIN)));
        String key = answer.headers().firstValue(KEY).orElseThrow();

        assertThat(console.send(withCookie(answer, "GET", "/tokens")).statusCode()).isEqualTo(401);
        assertThat(
                        console.send(withCookie(answer, "GET", "/tokens").header(KEY, "guess"))
                                .statusCode())
                .isEqualTo(401);
        assertThat(console.send(withCookie(answer, "GET", "/events?key=")).statusCode())
                .isEqualTo(401);
        assertThat(
                        console.send(
                                        console.request("GET", RunningConsole.API + "/tokens", "")
                                                .header(KEY, key))
                                .statusCode())
                .isEqualTo(401);
        assertThat(inSession(answer, "GET", "/tokens").statusCode()).isEqualTo(200);
    }

    @Test
    void cookie_grantsOnlyTheRoleOfItsToken() throws Exception {
        var answer =
                console.ask(
                        Optional.empty(), "POST", "/session", logIn(console.token(Role.OPERATOR)));
        assertThat(answer.body()).isEqualTo("{\"name\":\"operator\",\"role\":\"operator\"}");
        String cookie = answer.headers().firstValue("Set-Cookie").orElseThrow();
        assertThat(cookie)
                .startsWith("aplomb-session-" + console.port() + "=")
                .endsWith("; Path=/; HttpOnly; SameSite=Strict");
        assertThat(inSession(answer, "GET", "/logs/witness").statusCode()).isEqualTo(200);

        // The token is recreated with a lower role, which takes effect on the next request.
        assertThat(console.tokens().remove("operator")).isTrue();
        assertThat(console.tokens().add("operator", Role.VIEWER)).isPresent();
        assertThat(inSession(answer, "GET", "/logs/witness").statusCode()).isEqualTo(401);
        assertThat(inSession(answer, "GET", "/platform").statusCode()).isEqualTo(401);
    }

    @Test
    void cookie_afterLogOut_isInvalid() throws Exception {
        var answer =
                console.ask(
                        Optional.empty(), "POST", "/session", logIn(console.token(Role.VIEWER)));
        assertThat(inSession(answer, "GET", "/session").statusCode()).isEqualTo(200);
        assertThat(inSession(answer, "DELETE", "/session").statusCode()).isEqualTo(200);
        assertThat(inSession(answer, "GET", "/session").statusCode()).isEqualTo(401);
    }

    @Test
    void invalidTokens_areRateLimitedAndDoNotFloodTheLog() throws Exception {
        int status = 0;
        for (int i = 0; i < 30; i++) {
            status =
                    console.ask(Optional.empty(), "POST", "/session", logIn("guess " + i))
                            .statusCode();
        }
        assertThat(status).isEqualTo(429);
        assertThat(console.read("/audit").getAsJsonArray()).hasSizeBetween(1, 10);
        assertThat(console.read("/audit").toString()).doesNotContain("guess");
    }

    /** Otherwise a viewer could flood the log until other users' entries are rotated out. */
    @Test
    void repeatedRefusals_doNotFloodTheLog() throws Exception {
        for (int i = 0; i < 120; i++) {
            assertThat(console.ask(Optional.of(Role.VIEWER), "GET", "/audit", "").statusCode())
                    .isEqualTo(403);
        }
        assertThat(console.read("/audit").getAsJsonArray()).hasSize(100);
    }

    @Test
    void pages_haveNoScriptButTheirOwn() throws Exception {
        var page = console.send(console.request("GET", "/", ""));
        assertThat(page.headers().firstValue("Content-Security-Policy").orElseThrow())
                .contains("script-src 'self';", "frame-ancestors 'none'", "default-src 'none'");
        assertThat(page.headers().firstValue("X-Content-Type-Options")).contains("nosniff");
        assertThat(INLINE_SCRIPT.matcher(page.body()).find()).isFalse();
        assertThat(console.ask(Optional.empty(), "GET", "/platform", "").headers().map())
                .containsKeys("content-security-policy", "x-frame-options");
    }

    @Test
    void lastAdministrator_cannotBeRemoved() throws Exception {
        Optional<Role> admin = Optional.of(Role.ADMIN);
        assertThat(console.ask(admin, "DELETE", "/tokens/admin", "").statusCode()).isEqualTo(409);
        assertThat(console.tokens().add("marie", Role.ADMIN)).isPresent();
        assertThat(console.ask(admin, "DELETE", "/tokens/admin", "").statusCode()).isEqualTo(200);
        assertThat(console.ask(admin, "GET", "/tokens", "").statusCode()).isEqualTo(401);
    }

    @Test
    void tls_setsSecureCookies() throws Exception {
        SSLContext tls = selfSignedContext();
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        var settings = new ConsoleSettings(address, Optional.of(tls), directory, List.of());
        try (Console secure =
                        Console.start(
                                settings,
                                new io.aplomb.console.demo.FakePlatform(
                                        System::currentTimeMillis));
                HttpClient client = HttpClient.newBuilder().sslContext(tls).build()) {
            String base = "://127.0.0.1:" + secure.address().getPort() + "/api/v1/session";
            var request =
                    HttpRequest.newBuilder(URI.create("https" + base))
                            .POST(BodyPublishers.ofString(logIn(console.token(Role.VIEWER))))
                            .build();
            var answer = client.send(request, BodyHandlers.ofString());
            assertThat(answer.statusCode()).isEqualTo(200);
            assertThat(answer.headers().firstValue("Set-Cookie").orElseThrow())
                    .endsWith("; HttpOnly; SameSite=Strict; Secure");
        }
    }

    /** Returns a TLS context with a certificate for 127.0.0.1 that it also trusts. */
    private SSLContext selfSignedContext() throws Exception {
        Path store = directory.resolve("keys.p12");
        Process keytool =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "keytool")
                                        .toString(),
                                "-genkeypair",
                                "-keyalg",
                                "EC",
                                "-dname",
                                "CN=console",
                                "-ext",
                                "san=ip:127.0.0.1",
                                "-alias",
                                "console",
                                "-keystore",
                                store.toString(),
                                "-storepass",
                                "changeit")
                        .redirectErrorStream(true)
                        .start();
        String output = new String(keytool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(keytool.waitFor()).as(output).isZero();
        char[] password = "changeit".toCharArray();
        KeyStore keys = KeyStore.getInstance("PKCS12");
        try (InputStream in = Files.newInputStream(store)) {
            keys.load(in, password);
        }
        var own = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        own.init(keys, password);
        KeyStore certificates = KeyStore.getInstance("PKCS12");
        certificates.load(null, null);
        certificates.setCertificateEntry("console", keys.getCertificate("console"));
        var trusted = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trusted.init(certificates);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(own.getKeyManagers(), trusted.getTrustManagers(), null);
        return context;
    }
}
