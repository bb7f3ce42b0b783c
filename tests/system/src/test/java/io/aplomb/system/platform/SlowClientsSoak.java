package io.aplomb.system.platform;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.system.Launcher;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.Ports;
import io.aplomb.testkit.RequiredPrivileges;
import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.ScriptedClient;
import io.aplomb.testkit.SystemTest;
import io.aplomb.testkit.Wire;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests a generated entry with the default limits before {@code gunicorn --threads 4}, while one
 * address sends 500 uploads and reads 500 responses slowly. It needs 20 GB in {@code /var/tmp}, so
 * that the responses fit into that address's share.
 */
@SystemTest
class SlowClientsSoak {
    private static final int SLOW_CLIENTS = 500;
    private static final int THREADS = 4;
    private static final int SECONDS = 60;

    /** The bytes per second of a slow client, just above the default of {@code min-body-rate}. */
    private static final int RATE = 2_500;

    /** More than the kernel takes for a connection whose receiver does not read. */
    private static final int RESPONSE_BYTES = 8 << 20;

    private static final String APPLICATION =
            """
            LARGE = bytes(%d)
            def app(environ, start):
                size = len(environ["wsgi.input"].read())
                body = LARGE if environ["PATH_INFO"] == "/large" else b"%%d" %% size
                start("200 OK", [("Content-Length", str(len(body)))])
                return [body]
            """
                    .formatted(RESPONSE_BYTES);

    private final int port = Ports.free();
    private final CountDownLatch started = new CountDownLatch(2 * SLOW_CLIENTS);
    private final CountDownLatch over = new CountDownLatch(1);

    /** The uploads end a few at a time. All at once would be a flood, and no longer slow. */
    private final Semaphore finishing = new Semaphore(0);

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void visitor_losesNoRequest_andTheSlowClientsAreServedToo(
            boolean cache, @TempDir Path directory) throws Exception {
        RequiredPrivileges.root();
        Files.writeString(directory.resolve("app.py"), APPLICATION);
        LocalApplication application =
                new LocalApplication(
                        directory,
                        "address: 127.0.0.100, cache: " + cache,
                        "user: root, command: '%s app:app --chdir %s --threads 4'"
                                .formatted(RequiredTool.path("gunicorn"), directory));
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            application.startServer();
            application.start(
                    "entry",
                    Map.of(
                            "command",
                            "export JAVA_HOME=%s; exec '%s' proxy -db -f %s"
                                    .formatted(
                                            System.getProperty("java.home"),
                                            Launcher.built(),
                                            application.writeEntry(port))));
            Polling.await("the entry", this::isListening, () -> application.log("entry"));
            List<Future<?>> slow = new ArrayList<>();
            try {
                for (int i = 0; i < SLOW_CLIENTS; i++) {
                    slow.add(threads.submit(this::upload));
                    boolean toTheEnd = i % 50 == 0;
                    slow.add(threads.submit(() -> download(toTheEnd)));
                    if (i % 10 == 0) {
                        visit();
                    }
                }
                assertThat(started.await(SECONDS, TimeUnit.SECONDS)).isTrue();
                visitRepeatedly();
            } finally {
                over.countDown();
                finishing.release(THREADS);
            }
            for (Future<?> client : slow) {
                client.get();
            }
            assertThat(application.log("entry")).doesNotContain("DOWN", "eject", "temporary file");
        } finally {
            application.stopAll();
        }
    }

    private void visitRepeatedly() throws InterruptedException {
        long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS);
        long longestNs = 0;
        int visits = 0;
        for (; System.nanoTime() < endNs && !over.await(50, TimeUnit.MILLISECONDS); visits++) {
            long startNs = System.nanoTime();
            visit();
            longestNs = Math.max(longestNs, System.nanoTime() - startNs);
        }
        System.out.printf(
                "%d visits, the longest of %d ms%n",
                visits, Duration.ofNanos(longestNs).toMillis());
    }

    /** Sends a form that is large enough to need a temporary file. */
    private void visit() {
        try (Wire visitor = ScriptedClient.connectFrom("127.0.1.2", port)) {
            assertThat(visitor.send(post(50_000)).send(new byte[50_000]).readMessage())
                    .startsWith("HTTP/1.1 200")
                    .endsWith("50000");
        }
    }

    private boolean upload() throws IOException, InterruptedException {
        int lengthBytes = 1 << 20;
        try (Wire client = connectSlowly().send(post(lengthBytes))) {
            started.countDown();
            int sentBytes = 0;
            for (; !finishing.tryAcquire(1, TimeUnit.SECONDS); sentBytes += RATE) {
                client.send(new byte[RATE]);
            }
            assertThat(client.send(new byte[lengthBytes - sentBytes]).readMessage())
                    .endsWith("\n" + lengthBytes);
            return true;
        } finally {
            finishing.release(over.getCount() == 0 ? 1 : 0);
        }
    }

    private boolean download(boolean toTheEnd) throws IOException, InterruptedException {
        try (Wire client = connectSlowly().send("GET /large HTTP/1.1\r\nHost: a\r\n\r\n")) {
            assertThat(client.readHead()).startsWith("HTTP/1.1 200");
            started.countDown();
            int leftBytes = RESPONSE_BYTES;
            for (; !over.await(1, TimeUnit.SECONDS); leftBytes -= RATE) {
                assertThat(client.readBytes(RATE)).hasSize(RATE);
            }
            if (toTheEnd) {
                client.socket().getInputStream().skipNBytes(leftBytes);
            }
            return true;
        }
    }

    private Wire connectSlowly() throws IOException {
        Socket socket = new Socket();
        socket.setReceiveBufferSize(4_096);
        socket.bind(new InetSocketAddress("127.0.1.1", 0));
        return ScriptedClient.connect(
                socket, new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    }

    private boolean isListening() {
        try (Socket _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    private static String post(int lengthBytes) {
        return "POST / HTTP/1.1\r\nHost: a\r\nContent-Length: %d\r\n\r\n".formatted(lengthBytes);
    }
}
