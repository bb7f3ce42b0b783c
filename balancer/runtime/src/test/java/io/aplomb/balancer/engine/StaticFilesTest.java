package io.aplomb.balancer.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.Polling;
import io.aplomb.testkit.Ports;
import io.aplomb.testkit.SiteClient;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a comparison with nginx cannot show: hostile paths, cold files and released descriptors. */
@Timeout(120)
class StaticFilesTest {
    private static final List<String> STARTS =
            List.of("/", "/img", "/img/", "/capture", "/arg?f=", "/arg?f=/");
    private static final List<String> PIECES =
            List.of(
                    "..", "..", "../", "/", ".", "%2e", "%2e%2e", "%2f", "%252e", "%5c", "%00",
                    "d/", "img/", "secret");

    @TempDir private Path directory;
    private final int port = Ports.free();

    private ServerUnderTest start() throws Exception {
        Files.createDirectories(directory.resolve("www/d"));
        Files.writeString(directory.resolve("secret"), "TOP SECRET");
        Files.writeString(directory.resolve("www/a"), "public");
        return ServerUnderTest.ofNginx(
                """
                server {
                    listen 127.0.0.1:%d;
                    error_log /dev/null;
                    root %2$s/www;
                    location /img { alias %2$s/www/; }
                    location ~ ^/capture(.*)$ { alias %2$s/www/$1; }
                    location /arg { try_files /$arg_f =404; }
                }
                """
                        .formatted(port, directory));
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
            SplittableRandom random = new SplittableRandom(26);
            for (int i = 0; i < 500; i++) {
                StringBuilder target = new StringBuilder(STARTS.get(random.nextInt(STARTS.size())));
                random.ints(random.nextInt(5), 0, PIECES.size())
                        .forEach(at -> target.append(PIECES.get(at)));
                assertThat(client.send("GET " + target + "/secret"))
                        .as("%s", target)
                        .matches("(?s)40[034]\n.*");
            }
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
