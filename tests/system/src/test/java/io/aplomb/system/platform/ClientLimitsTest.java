package io.aplomb.system.platform;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.system.Launcher;
import io.aplomb.system.RunsConcurrently;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.Ports;
import io.aplomb.testkit.RequiredPrivileges;
import io.aplomb.testkit.SystemTest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the limits of clients and the trusted proxies, in a generated entry before a PHP instance.
 */
@SystemTest
@RunsConcurrently
@Timeout(300)
class ClientLimitsTest {
    private static final String INDEX =
            "<?php echo $_SERVER['REMOTE_ADDR'], ' ', $_SERVER['REQUEST_SCHEME'], ' ', strlen(file_get_contents('php://input'));";
    private static final String ATTACKER = "127.0.1.1";
    private static final String VISITOR = "127.0.1.2";
    private static final String PROXY = "127.0.2.1";
    private static final String FOR = "X-Forwarded-For: ";
    private static final int MIB = 1 << 20;

    private final List<Socket> sockets = new ArrayList<>();
    @TempDir private Path directory;

    @SuppressWarnings("NullAway.Init") // set by start
    private LocalApplication application;

    private int port;

    private void start(String keys) throws Exception {
        RequiredPrivileges.root();
        Path root = Files.createDirectory(directory.resolve("public"));
        Files.createDirectories(directory.resolve("shared/web"));
        Files.writeString(root.resolve("index.php"), INDEX);
        Files.createSymbolicLink(directory.resolve("aplomb"), Launcher.built());
        String java = System.getProperty("java.home");
        application =
                new LocalApplication(
                        directory,
                        "address: 127.0.0.100, " + keys,
                        "php: %s, user: root, environment: {PATH: '%s:%s', JAVA_HOME: '%s'}"
                                .formatted(root, directory, System.getenv("PATH"), java));
        application.startServer();
        port = Ports.free();
        application.start(
                "entry",
                Map.of(
                        "command",
                        "export JAVA_HOME=%s; exec %s/aplomb proxy -db -f %s"
                                .formatted(java, directory, application.writeEntry(port))));
        await("the page", () -> get(VISITOR).contains(" 200 "));
    }

    @AfterEach
    void stop() throws Exception {
        closeSockets();
        if (application != null) {
            application.stopAll();
        }
    }

    @Test
    void proxyProtocol_namesTheClient_onlyForATrustedProxy() throws Exception {
        start("trusted-proxies: [127.0.0.0/24, 127.0.2.0/24], proxy-protocol: true");
        String request =
                "GET / HTTP/1.0\r\n%s203.0.113.1\r\nX-Forwarded-Proto: https\r\n\r\n"
                        .formatted(FOR);
        String header = "PROXY TCP4 %s 127.0.0.100 4711 80\r\n";

        assertThat(exchange(PROXY, header.formatted("192.0.2.7") + request))
                .endsWith("192.0.2.7 http 0");
        assertThat(exchange(PROXY, header.formatted("127.0.2.9") + request))
                .endsWith("127.0.2.9 http 0");
        assertThat(exchange(PROXY, request)).isEmpty();
        assertThat(exchange(VISITOR, header.formatted("192.0.2.7") + request)).contains(" 400 ");
        assertThat(exchange("127.0.0.2", request))
                .as("a machine of the platform")
                .endsWith("127.0.0.2 http 0");
    }

    private String exchange(String from, String text) throws IOException {
        Socket socket = connect(from);
        socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
        return response(socket);
    }

    @Test
    void entry_refusesOnlyTheClientThatExceedsALimit() throws Exception {
        start(
                "trusted-proxies: [127.0.2.0/24, '2001:db8:f::/48'], limits: {requests: 5, upload-space: 8M}");
        try (Socket stalled = send("127.0.1.3", 1_000, 1);
                Socket paused = send("127.0.1.3", 200_001, 200_000)) {
            long startNs = System.nanoTime();
            checkForwarding();
            // This is shorter than "timeout client", which would give the same status.
            stalled.setSoTimeout(50_000);
            assertThat(response(stalled)).contains(" 408 ");
            assertThat(Duration.ofNanos(System.nanoTime() - startNs))
                    .isGreaterThan(Duration.ofSeconds(15));
            paused.getOutputStream().write(0);
            assertThat(response(paused)).endsWith(" 200001");
        }
        checkRequests();
        checkUploadSpace();
        checkConnections();
    }

    private void checkForwarding() {
        String https = "X-Forwarded-Proto: https";
        assertThat(get(VISITOR, FOR + "192.0.2.7", https)).endsWith(VISITOR + " http 0");
        assertThat(get(PROXY, FOR + "192.0.2.7", https)).endsWith("192.0.2.7 https 0");
        assertThat(get(PROXY, FOR + "\"192.0.2.6, 192.0.2.7")).endsWith("192.0.2.7 http 0");
        assertThat(get(PROXY, FOR + "192.0.2.6, 192.0.2.7", FOR + "2001:db8:f::1"))
                .endsWith("192.0.2.7 http 0");
        assertThat(get(PROXY, FOR + "192.0.2.6, unknown")).endsWith(PROXY + " http 0");
    }

    private void checkRequests() throws Exception {
        String sameNetwork = FOR + "2001:db8:1::ff";
        for (int i = 1; i <= 6; i++) {
            send(PROXY, 20_001, 20_000, FOR + "2001:db8:1::" + i);
            send(PROXY, 20_001, 20_000);
        }
        await(
                "the refusal",
                () -> {
                    // The previous attempt may have taken the place of an upload.
                    send(PROXY, 1, 0, sameNetwork);
                    return get(PROXY, sameNetwork).contains(" 429 ");
                });
        assertThat(get(PROXY, FOR + "2001:db8:2::1")).contains(" 200 ");
        assertThat(get(PROXY)).contains(" 200 ");
        closeSockets();
        await("the end of the refusal", () -> get(PROXY, sameNetwork).contains(" 200 "));
    }

    private void checkUploadSpace() throws Exception {
        Socket unfinished = send(ATTACKER, 3 * MIB + 1, 3 * MIB);
        Socket second = send(ATTACKER, 3 * MIB + 1, 3 * MIB);
        await("the refusal", () -> hasResponse(unfinished) || hasResponse(second));
        assertThat(response(hasResponse(second) ? second : unfinished)).contains(" 413 ");
        assertThat(response(send(VISITOR, MIB, MIB))).endsWith(" " + MIB);
        closeSockets();
        await(
                "the release of the space",
                () -> response(send(ATTACKER, 4 * MIB, 4 * MIB)).endsWith(" " + 4 * MIB));
    }

    private void checkConnections() throws Exception {
        for (int i = 0; i < 900; i++) {
            connect(ATTACKER);
        }
        assertThat(get(ATTACKER)).contains(" 200 ");
        await(
                "the refusal",
                () -> {
                    for (int i = 0; i < 100 && sockets.size() < 3_000; i++) {
                        try {
                            connect(ATTACKER);
                        } catch (SocketException _) {
                            // The reset can arrive before connect returns.
                        }
                    }
                    return !get(ATTACKER).startsWith("HTTP/");
                });
        assertThat(get(VISITOR)).contains(" 200 ");
        closeSockets();
        await("the end of the refusal", () -> get(ATTACKER).contains(" 200 "));
    }

    private void await(String description, Polling.Probe probe) throws Exception {
        Polling.await(
                description, probe, () -> application.log("entry") + application.log("server"));
    }

    private Socket connect(String from) throws IOException {
        Socket socket =
                new Socket(InetAddress.getLoopbackAddress(), port, InetAddress.ofLiteral(from), 0);
        sockets.add(socket);
        socket.setSoTimeout(60_000);
        return socket;
    }

    /** Sends the head of a request, and some bytes of its body. */
    private Socket send(String from, int lengthBytes, int sentBytes, String... fields)
            throws IOException {
        Socket socket = connect(from);
        StringBuilder head =
                new StringBuilder(
                        "%s /index.php HTTP/1.0\r\nHost: a\r\nContent-Length: %d\r\n"
                                .formatted(lengthBytes == 0 ? "GET" : "POST", lengthBytes));
        List.of(fields).forEach(field -> head.append(field).append("\r\n"));
        try {
            socket.getOutputStream().write((head + "\r\n").getBytes(StandardCharsets.UTF_8));
            socket.getOutputStream().write(new byte[sentBytes]);
        } catch (SocketException _) {
            // The response shows the refusal.
        }
        return socket;
    }

    /** Returns the response, or the error of the connection. */
    private String get(String from, String... fields) {
        try (Socket socket = send(from, 0, 0, fields)) {
            return response(socket);
        } catch (IOException refused) {
            return refused.toString();
        }
    }

    private static boolean hasResponse(Socket socket) throws IOException {
        return socket.getInputStream().available() > 0;
    }

    private static String response(Socket socket) throws IOException {
        ByteArrayOutputStream received = new ByteArrayOutputStream();
        try {
            socket.getInputStream().transferTo(received);
        } catch (SocketException _) {
            // A reset can follow the response to an unfinished request.
        }
        return received.toString(StandardCharsets.UTF_8);
    }

    private void closeSockets() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
        sockets.clear();
    }
}
