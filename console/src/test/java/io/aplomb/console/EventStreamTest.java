package io.aplomb.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.console.access.Role;
import io.aplomb.console.backend.Platform;
import io.aplomb.console.demo.FakePlatform;
import io.aplomb.testkit.SlowTest;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.lang.reflect.Proxy;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the event stream's viewers, and the effect of shutdown on them and on other requests. */
class EventStreamTest {

    private static final int VIEWERS = 100;
    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    @TempDir private Path directory;

    private static HttpResponse<InputStream> openStream(RunningConsole console, String coding)
            throws Exception {
        var request =
                console.request("GET", RunningConsole.API + "/events", "")
                        .header("Authorization", "Bearer " + console.token(Role.VIEWER))
                        .header("Accept-Encoding", coding);
        return CLIENT.send(request.build(), BodyHandlers.ofInputStream());
    }

    private static BufferedReader lines(InputStream stream) {
        return new BufferedReader(new InputStreamReader(stream, StandardCharsets.UTF_8));
    }

    /** Returns false if the stream ends first. */
    private static boolean reaches(BufferedReader lines, String line) throws IOException {
        String next = lines.readLine();
        while (next != null && !next.equals(line)) {
            next = lines.readLine();
        }
        return next != null;
    }

    @Test
    @SlowTest
    void hundredViewers_costThePlatformNoMoreThanOne() throws Exception {
        var platform = new FakePlatform(System::currentTimeMillis);
        try (RunningConsole console = RunningConsole.start(directory, platform)) {
            List<BufferedReader> viewers = new ArrayList<>();
            for (int i = 0; i < VIEWERS; i++) {
                viewers.add(lines(openStream(console, "identity").body()));
            }
            for (BufferedReader viewer : viewers) {
                assertThat(reaches(viewer, "event: platform")).isTrue();
                assertThat(reaches(viewer, "event: patch")).isTrue();
            }
            assertThat(platform.snapshotCount()).isLessThan(VIEWERS);
            assertThat(console.tokens().remove(Role.VIEWER.label())).isTrue();
            for (BufferedReader viewer : viewers) {
                assertThat(reaches(viewer, "never")).isFalse();
            }
        }
    }

    @Test
    @SlowTest
    void gzipStream_decodesAsOneStream() throws Exception {
        try (RunningConsole console = RunningConsole.start(directory)) {
            HttpResponse<InputStream> answer = openStream(console, "br, gzip");
            assertThat(answer.headers().firstValue("Content-Encoding")).contains("gzip");
            BufferedReader viewer = lines(new GZIPInputStream(answer.body()));
            assertThat(reaches(viewer, "event: platform")).isTrue();
            assertThat(reaches(viewer, "event: patch")).isTrue();
            assertThat(reaches(viewer, "event: patch")).isTrue();

            // At the end of the stream, the decoder verifies the trailer.
            assertThat(console.tokens().remove(Role.VIEWER.label())).isTrue();
            assertThat(reaches(viewer, "never")).isFalse();
        }
    }

    @Test
    void close_waitsForRequestsInProgress() throws Exception {
        var started = new CountDownLatch(1);
        var proceed = new CountDownLatch(1);
        var fake = new FakePlatform(System::currentTimeMillis);
        Platform slow =
                (Platform)
                        Proxy.newProxyInstance(
                                Platform.class.getClassLoader(),
                                new Class<?>[] {Platform.class},
                                (_, method, arguments) -> {
                                    if (method.getName().equals("act")) {
                                        started.countDown();
                                        proceed.await();
                                    }
                                    return method.invoke(fake, arguments);
                                });
        RunningConsole console = RunningConsole.start(directory, slow);
        CompletableFuture<HttpResponse<String>> answer =
                CLIENT.sendAsync(
                        console.request(
                                        "POST",
                                        RunningConsole.API + "/nodes/balancer-1/standby",
                                        "")
                                .header("Authorization", "Bearer " + console.token(Role.ADMIN))
                                .build(),
                        BodyHandlers.ofString());
        started.await();
        Thread end = Thread.ofPlatform().start(console::close);
        while (end.getState() != Thread.State.TIMED_WAITING && end.isAlive()) {
            Thread.onSpinWait();
        }
        proceed.countDown();
        assertThat(answer.get().statusCode()).isEqualTo(200);
        end.join();
    }
}
