package io.aplomb.balancer.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.balancer.protocol.http2.Http2Client;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.Ports;
import io.aplomb.testkit.ScriptedClient;
import io.aplomb.testkit.ScriptedServer;
import io.aplomb.testkit.Wire;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code http-request set-buffering}. */
class BufferingTest {
    private static final String GET = "GET / HTTP/1.1\r\nHost: h\r\n\r\n";
    private static final String OK = "HTTP/1.1 200 OK\r\ncontent-length: 2\r\n\r\nok";
    private static final String CHUNKED = "Transfer-Encoding: chunked";
    private static final int MIB = 1 << 20;
    private static final byte[] BLOCK = random(MIB);
    private static final String PART = new String(BLOCK, 0, 0x20000, StandardCharsets.ISO_8859_1);

    private final ScriptedServer origin = ScriptedServer.listening();
    private final int port = Ports.free();
    @TempDir private Path directory;

    @AfterEach
    void stop() {
        origin.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"text/plain", "application/grpc"})
    void request_unfinished_takesNoServer_andThenArrivesWithALength(String type) throws Exception {
        try (ServerUnderTest _ = start("", "");
                Wire slow =
                        upload(
                                "/",
                                "Content-Type: "
                                        + type
                                        + "\r\n"
                                        + CHUNKED
                                        + "\r\nExpect: 100-continue");
                Wire visitor = ScriptedClient.connect(port)) {
            slow.expect("HTTP/1.1 100 Continue\r\n\r\n").send("20000\r\n" + PART + "\r\n");
            visitor.send(GET);
            try (Wire server = origin.accept()) {
                assertThat(server.readMessage()).startsWith("GET ");
                server.send("HTTP/1.1 204 No Content\r\nConnection: close\r\n\r\n");
            }

            slow.send("1\r\nx\r\n0\r\n\r\n");

            assertThat(answer()).contains("content-length: 131073").endsWith(PART + "x");
            slow.expect(OK);
        }
    }

    @Test
    void request_whoseServerDies_isSentWholeAgain() throws Exception {
        try (ServerUnderTest _ = start("", "option hold 5s");
                Wire client = upload("/", "Content-Length: " + PART.length()).send(PART)) {
            try (Wire dying = origin.accept()) {
                assertThat(dying.readMessage()).endsWith(PART);
            }

            assertThat(answer()).endsWith(PART);
            client.expect(OK);
        }
    }

    @Test
    void request_thatABusyServerDoesNotReadYet_outlastsTheUserTimeout() throws Exception {
        String body = PART.repeat(64);
        try (ServerUnderTest _ = start("", "default-server tcp-ut 100ms");
                Wire client = upload("/", "Content-Length: " + body.length()).send(body);
                Wire server = origin.accept()) {
            client.socket().setSoTimeout(1_200);
            assertThatThrownBy(client.socket().getInputStream()::read)
                    .isInstanceOf(SocketTimeoutException.class);
            client.socket().setSoTimeout(60_000);

            assertThat(server.readMessage().endsWith(body)).isTrue();
            server.send(OK);
            client.expect(OK);
        }
    }

    @Test
    void request_ofAnExemptPath_arrivesAsItIsSent() throws Exception {
        try (ServerUnderTest _ = start("", "http-request set-buffering off if { path /live }");
                Wire _ = upload("/live", "Content-Length: 9").send("a");
                Wire server = origin.accept()) {
            assertThat(server.readUntil("\r\n\r\na")).startsWith("PUT /live ");
        }
    }

    @Test
    void request_ofGrpcToAnHttp2Server_arrivesAsItIsSent() throws Exception {
        int inner = Ports.free();
        try (ServerUnderTest _ =
                        ServerUnderTest.start(
                                """
                                listen outer
                                    bind 127.0.0.1:%d proto h2
                                    http-request set-buffering on
                                    server a 127.0.0.1:%d proto h2
                                listen inner
                                    bind 127.0.0.1:%2$d proto h2
                                    server a 127.0.0.1:%d
                                """
                                        .formatted(port, inner, origin.port()));
                Http2Client client = new Http2Client(port)) {
            client.open(
                            false,
                            ":method",
                            "POST",
                            ":scheme",
                            "http",
                            ":authority",
                            "h",
                            ":path",
                            "/",
                            "content-type",
                            "application/grpc+proto")
                    .send("first", false);

            try (Wire server = origin.accept()) {
                assertThat(server.readUntil("first")).startsWith("POST ");
            }
        }
    }

    @Test
    void request_tooSlow_gets408() throws Exception {
        try (ServerUnderTest _ =
                        start("", "timeout client 1h\n http-request set-min-rate 1m grace 100ms");
                Wire client = upload("/", "Content-Length: 9").send("a")) {
            assertThat(client.readHead()).startsWith("HTTP/1.1 408");
            assertThat(origin.acceptedCount()).isZero();
        }
    }

    @Test
    void request_beyondTheClientsShare_gets413() throws Exception {
        try (ServerUnderTest _ = start(" max-space 1", "");
                Wire client = upload("/", "Content-Length: " + MIB).send(PART.repeat(5))) {
            assertThat(client.readHead()).startsWith("HTTP/1.1 413");
            assertThat(origin.acceptedCount()).isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void request_withoutAWritableDirectory_isStreamed(boolean chunked) throws Exception {
        try (ServerUnderTest _ = start("/absent", "");
                Wire client =
                        upload("/", chunked ? CHUNKED : "Content-Length: " + 2 * PART.length())) {
            CompletableFuture<?> first =
                    CompletableFuture.runAsync(
                            () -> client.send((chunked ? "40000\r\n" : "") + PART),
                            Thread.ofVirtual()::start);
            try (Wire server = origin.accept()) {
                CompletableFuture<?> rest =
                        first.thenRunAsync(
                                () -> client.send(PART + (chunked ? "\r\n0\r\n\r\n" : "")),
                                Thread.ofVirtual()::start);
                server.readHead();
                String body = chunked ? readChunks(server) : server.read(2 * PART.length());
                assertThat(body.equals(PART + PART)).as("the body is unchanged").isTrue();
                rest.join();
                server.send(OK);
                client.expect(OK).send(GET);
                assertThat(server.readHead()).startsWith("GET ");
            }
        }
    }

    @Test
    void response_unread_leavesTheServer_andSurvivesItsEnd() throws Exception {
        try (ServerUnderTest _ = start("", "");
                Wire client = ScriptedClient.connectWithSmallWindow(port, 4096).send(GET)) {
            try (Wire server = origin.accept()) {
                sendBlocks(server, 24, new AtomicLong());
                server.finishSending().expectEnd();
            }

            client.readHead();
            readBlocks(client, 0, 24);
        }
    }

    @Test
    void response_largerThanTheClientsShare_advancesWhileTheClientReads() throws Exception {
        AtomicLong sent = new AtomicLong();
        try (ServerUnderTest _ = start(" max-space 64", "");
                Wire client = ScriptedClient.connectWithSmallWindow(port, 65_536).send(GET);
                Wire server = origin.accept()) {
            Thread sender = Thread.ofVirtual().start(() -> sendBlocks(server, 72, sent));
            client.readHead();
            Polling.await("a full file", () -> sent.get() >= 32, sent::toString);

            readBlocks(client, 0, 24);

            Polling.await("the reuse of the file", () -> sent.get() >= 32 + 23, sent::toString);
            readBlocks(client, 24, 72);
            sender.join();
        }
    }

    @Test
    void response_unread_waitsInTheFile_andNotInTheKernel() throws Exception {
        try (ServerUnderTest _ = start("", "timeout client 1s");
                Wire client = ScriptedClient.connectWithSmallWindow(port, 4096).send(GET);
                Wire server = origin.accept()) {
            sendBlocks(server, 8, new AtomicLong());
            server.expectEnd();

            assertThat(client.readToEnd().length()).isLessThan(MIB / 2);
        }
    }

    private ServerUnderTest start(String suffix, String lines) throws ServerStartException {
        return ServerUnderTest.start(
                """
                listen web
                    bind 127.0.0.1:%d
                    http-request set-buffering on directory '%s'%s
                    %s
                    server a 127.0.0.1:%d
                """
                        .formatted(port, directory, suffix, lines, origin.port()));
    }

    private Wire upload(String path, String fields) {
        return ScriptedClient.connect(port)
                .send("PUT %s HTTP/1.1\r\nHost: h\r\n%s\r\n\r\n".formatted(path, fields));
    }

    /** Answers the next request, and returns it. */
    private String answer() {
        try (Wire server = origin.accept()) {
            String request = server.readMessage();
            server.send(OK);
            return request;
        }
    }

    private static String readChunks(Wire wire) {
        StringBuilder body = new StringBuilder();
        int size;
        do {
            size = Integer.parseInt(wire.readUntil("\r\n").strip(), 16);
            body.append(wire.read(size));
            wire.expect("\r\n");
        } while (size > 0);
        return body.toString();
    }

    private static void sendBlocks(Wire server, int count, AtomicLong sent) {
        server.readHead();
        server.send("HTTP/1.1 200 OK\r\ncontent-length: %d\r\n\r\n".formatted(count * (MIB + 1)));
        for (int i = 0; i < count; i++) {
            server.send(new byte[] {(byte) i}).send(BLOCK);
            sent.incrementAndGet();
        }
    }

    private static void readBlocks(Wire client, int first, int end) {
        for (int i = first; i < end; i++) {
            assertThat(client.readBytes(1)).containsExactly(i);
            assertThat(Arrays.mismatch(client.readBytes(MIB), BLOCK)).isEqualTo(-1);
        }
    }

    private static byte[] random(int count) {
        byte[] bytes = new byte[count];
        new Random(1).nextBytes(bytes);
        return bytes;
    }
}
