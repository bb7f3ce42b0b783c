package io.aplomb.balancer.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.Polling;
import io.aplomb.testkit.Ports;
import io.aplomb.testkit.SiteClient;
import io.aplomb.testkit.SlowTest;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a comparison with nginx cannot show: hostile paths, cold files and released descriptors. */
class StaticFilesTest {
    @TempDir private Path directory;
    private final int port = Ports.free();
    private final int tlsPort = Ports.free();

    private ServerUnderTest start() throws Exception {
        Files.createDirectories(directory.resolve("www/d"));
        Files.writeString(directory.resolve("secret"), "TOP SECRET");
        Files.writeString(directory.resolve("www/a"), "public");
        return ServerUnderTest.ofNginx(
                """
                server {
                    listen 127.0.0.1:%d; error_log /dev/null;
                    listen 127.0.0.1:%3$d ssl http2; ssl_certificate %4$s;
                    root %2$s/www;
                    location /d/ { autoindex on; }
                    location /img { alias %2$s/www/; }
                    location ~ ^/capture(.*)$ { alias %2$s/www/$1; }
                    location /arg { try_files /$arg_f =404; }
                    location /php {
                        alias %2$s/www/;
                        fastcgi_param SCRIPT_FILENAME $request_filename;
                        fastcgi_pass unix:%2$s/absent;
                    }
                }
                """
                        .formatted(
                                port,
                                directory,
                                tlsPort,
                                ServerUnderTest.certificate("other-sec1.pem")));
    }

    @Test
    void request_forFileOutsideTheRoot_neverGetsIt() throws Exception {
        try (ServerUnderTest _ = start()) {
            SiteClient client =
                    new SiteClient(
                            port, 0, InsecureTrustManagerFactory.INSTANCE.getTrustManagers()[0]);
            // With these locations, nginx serves the secret too.
            for (String start : List.of("/img", "/capture", "/arg?f=")) {
                assertThat(client.send("GET " + start + "a")).endsWith("public");
                assertThat(client.send("GET " + start + "../secret")).startsWith("404");
            }
            assertThat(client.send("GET /php/a")).startsWith("502");
            assertThat(client.send("GET /php../secret")).startsWith("404");
        }
    }

    @Test
    void file_coldThenCachedThenReplaced_isSentWholeAndClosed() throws Exception {
        byte[] content = new byte[3_000_000];
        new SplittableRandom(1).nextBytes(content);
        try (ServerUnderTest _ = start();
                HttpClient client =
                        HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            Path file = Files.write(directory.resolve("www/large"), content);
            Process evict =
                    new ProcessBuilder(
                                    "dd",
                                    "of=" + file,
                                    "oflag=nocache",
                                    "conv=notrunc,fdatasync",
                                    "count=0")
                            .start();
            assertThat(evict.waitFor()).isZero();
            HttpRequest request =
                    HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/large"))
                            .build();
            for (int i = 0; i < 3; i++) {
                assertThat(client.send(request, HttpResponse.BodyHandlers.ofByteArray()).body())
                        .isEqualTo(content);
            }
            try (InputStream abandoned =
                    client.send(request, HttpResponse.BodyHandlers.ofInputStream()).body()) {
                assertThat(abandoned.read()).isNotNegative();
            }
            Files.delete(file);
            Files.writeString(file, "new");
            assertThat(client.send(request, HttpResponse.BodyHandlers.ofString()).body())
                    .isEqualTo("new");
            Polling.await("the files are closed", () -> openFiles() == 0, directory::toString);
        }
    }

    @SlowTest
    @ParameterizedTest
    @EnumSource(HttpClient.Version.class)
    void file_overTls_isSentWholeOrInPartAndClosedAfterAnAbort(HttpClient.Version version)
            throws Exception {
        byte[] content = new byte[5_000_000];
        new SplittableRandom(2).nextBytes(content);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
        try (ServerUnderTest _ = start();
                HttpClient client =
                        HttpClient.newBuilder().version(version).sslContext(tls).build()) {
            Files.write(directory.resolve("www/large"), content);
            HttpRequest.Builder request =
                    HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + tlsPort + "/large"));
            HttpResponse<byte[]> whole =
                    client.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
            assertThat(whole.version()).isEqualTo(version);
            assertThat(Arrays.mismatch(whole.body(), content)).isEqualTo(-1);
            try (InputStream abandoned =
                    client.send(request.build(), HttpResponse.BodyHandlers.ofInputStream())
                            .body()) {
                assertThat(abandoned.read()).isNotNegative();
            }

            assertThat(
                            client.send(
                                            request.header("Range", "bytes=70000-99999").build(),
                                            HttpResponse.BodyHandlers.ofByteArray())
                                    .body())
                    .isEqualTo(Arrays.copyOfRange(content, 70_000, 100_000));
            Polling.await("the files are closed", () -> openFiles() == 0, directory::toString);
        }
    }

    @Test
    void file_withATimeThatIsNoDate_isSentAndListed() throws Exception {
        try (ServerUnderTest _ = start()) {
            // Only a file system with 64-bit times, such as tmpfs, keeps this value.
            Path file = Files.createTempFile(Path.of("/dev/shm"), "aplomb", "");
            try {
                Files.createSymbolicLink(directory.resolve("www/d/far"), file);
                Process touch =
                        new ProcessBuilder("touch", "-d", "@99999999999999999", file.toString())
                                .start();
                assertThat(touch.waitFor()).isZero();
                SiteClient client =
                        new SiteClient(
                                port,
                                0,
                                InsecureTrustManagerFactory.INSTANCE.getTrustManagers()[0]);

                assertThat(client.send("GET /d/far")).startsWith("200");
                assertThat(client.send("GET /d/")).contains("far");
            } finally {
                Files.delete(file);
            }
        }
    }

    private long openFiles() throws IOException {
        try (Stream<Path> descriptors = Files.list(Path.of("/proc/self/fd"))) {
            return descriptors.filter(this::isInDirectory).count();
        }
    }

    private boolean isInDirectory(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).startsWith(directory);
        } catch (IOException closed) {
            return false;
        }
    }
}
