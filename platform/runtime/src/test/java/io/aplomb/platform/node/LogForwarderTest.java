package io.aplomb.platform.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.platform.model.LogServer;
import io.aplomb.testkit.NamedTlsServer;
import io.aplomb.testkit.SlowTest;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogForwarderTest {
    private static final long START_US =
            Instant.parse("2026-11-02T00:00:00Z").toEpochMilli() * 1_000;
    private static final long SECOND_US = 1_000_000;

    @TempDir private Path directory;
    private final List<String> received = new CopyOnWriteArrayList<>();
    private volatile boolean drops;

    private LogArchive archive() {
        return new LogArchive(directory.resolve("archive"));
    }

    private void serve(ServerSocket listener, SSLContext keys) {
        while (!listener.isClosed()) {
            try (Socket socket = listener.accept();
                    Socket tls = keys.getSocketFactory().createSocket(socket, null, true)) {
                InputStream in = tls.getInputStream();
                int length = 0;
                for (int next = in.read(); next >= 0; next = in.read()) {
                    if (drops) {
                        reset(socket);
                        break;
                    } else if (next == ' ') {
                        received.add(new String(in.readNBytes(length), StandardCharsets.UTF_8));
                    }
                    length = next == ' ' ? 0 : 10 * length + next - '0';
                }
            } catch (IOException _) {
                // The client has refused the certificate, or the test has ended.
            }
        }
    }

    private static void reset(Socket socket) throws IOException {
        socket.setSoLinger(true, 0);
        socket.close();
    }

    private void print(String text, long second) throws Exception {
        Path file =
                Files.writeString(
                        directory.resolve("web.server.log"),
                        text,
                        StandardOpenOption.CREATE,
                        StandardOpenOption.APPEND);
        new OutputFile(file).update(START_US + second * SECOND_US, archive(), () -> _ -> true);
    }

    private static long after(long second) {
        return START_US + second * SECOND_US + LogForwarder.DELAY_US;
    }

    @SlowTest
    @Test
    void server_getsEachLineOnce_afterItsAbsenceARotationAndARestart_ifItsCertificateIsValid()
            throws Exception {
        long day = LogArchive.MAX_WAIT_US / SECOND_US;
        try (NamedTlsServer keys = new NamedTlsServer(directory, "dns:localhost", "");
                ServerSocket listener = new ServerSocket(0, 0, InetAddress.getByName("localhost"));
                OutputLogs logs = new OutputLogs(directory, archive(), _ -> "/up")) {
            Thread.ofVirtual().start(() -> serve(listener, keys.context()));
            Optional<String> authority = Optional.of(keys.certificate().toString());
            LogServer server = new LogServer("localhost", listener.getLocalPort(), authority);
            LogForwarder first = new LogForwarder(directory.resolve("sent"), logs::read, "node1");
            print("too early\n", 0);
            first.send(server, after(1));
            print("é\033\n\"GET /up HTTP/1.1\" 200 -\n", 2);
            first.send(server, after(2));
            assertThat(received)
                    .containsExactly("<134>1 2026-11-02T00:00:02Z node1 web server - - é");

            print("archived\n", 3);
            for (LogServer other :
                    List.of(
                            new LogServer(
                                    listener.getInetAddress().getHostAddress(),
                                    server.port(),
                                    authority),
                            new LogServer(server.host(), server.port(), Optional.empty()))) {
                assertThatThrownBy(() -> first.send(other, after(4)))
                        .isInstanceOf(SSLHandshakeException.class);
            }
            drops = true;
            assertThatThrownBy(() -> first.send(server, after(5))).isInstanceOf(IOException.class);
            drops = false;
            print("", 2 * day);
            print("new\n", 2 * day + 1);
            new LogForwarder(directory.resolve("sent"), logs::read, "node1")
                    .send(server, after(2 * day + 1));

            assertThat(archive().segments()).hasSize(1);
            assertThat(received)
                    .map(line -> line.split(" - - ", 2)[1])
                    .containsExactly("é", "archived", "new");
        }
    }

    @Test
    void requests_areReadOnce_thoughTheyAreOutOfOrder_andAgainAfterAFailure() throws IOException {
        Files.writeString(
                directory.resolve("requests"),
                Stream.of(1, 3, 2, 4)
                        .map(time -> new LogLine(time, "", "web/é").stored())
                        .collect(Collectors.joining()));
        Logs.Listener none =
                new Logs.Listener() {
                    @Override
                    public void request(LogLine line) {}

                    @Override
                    public void missedRequests() {}
                };
        List<Long> times = new ArrayList<>();
        try (AccessLog log = new AccessLog(directory.resolve("ring"), directory, archive(), none)) {
            for (Window window :
                    List.of(
                            new Window(0, 2),
                            new Window(2, 3),
                            new Window(2, 4),
                            new Window(4, 9))) {
                log.read(window, line -> times.add(line.timeUs()));
            }
        }

        assertThat(times).containsExactly(1L, 2L, 3L, 3L, 4L);
    }
}
