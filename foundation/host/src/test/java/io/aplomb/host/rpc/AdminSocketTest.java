package io.aplomb.host.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.testkit.StaleSocket;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AdminSocketTest {
    @TempDir private Path directory;

    @Test
    void commandLine_reachesTheDaemonUnchanged() throws Exception {
        AdminRequest request =
                new AdminRequest(
                        List.of("pcs", "", "two words", "é\n"), Map.of("LANG", "fr"), 132, 50);
        try (AdminServer _ =
                AdminServer.open(
                        socket(),
                        caller -> {
                            assertThat(caller.request()).isEqualTo(request);
                            caller.out().print("done\n");
                            return 7;
                        })) {
            FakeCaller client = new FakeCaller(request);
            assertThat(AdminClient.execute(socket(), client)).isEqualTo(7);
            assertThat(client.output()).isEqualTo("done\n");
        }
    }

    @Test
    void stdoutAndStderr_arriveInWriteOrder() throws Exception {
        try (AdminServer _ =
                AdminServer.open(
                        socket(),
                        caller -> {
                            caller.out().print("1");
                            caller.err().print("2");
                            caller.out().print("3");
                            return 0;
                        })) {
            FakeCaller client = new FakeCaller(request());
            assertThat(AdminClient.execute(socket(), client)).isZero();
            assertThat(client.output()).isEqualTo("123");
        }
    }

    @Test
    void progress_reachesTheClientWhileTheCommandRuns() throws Exception {
        CountDownLatch seen = new CountDownLatch(1);
        try (AdminServer _ =
                        AdminServer.open(
                                socket(),
                                caller -> {
                                    caller.err().println("copying");
                                    seen.await();
                                    return 0;
                                });
                SocketChannel channel = SocketChannel.open(address())) {
            Frame.request(request()).write(Channels.newOutputStream(channel));

            Frame first = Frame.read(Channels.newInputStream(channel));
            seen.countDown();

            assertThat(first).extracting(Frame::text).asString().startsWith("copying");
        }
    }

    @Test
    void files_areReadAndWrittenByTheCaller() throws Exception {
        try (AdminServer _ =
                AdminServer.open(
                        socket(),
                        caller -> {
                            try {
                                caller.writeFile("copy", caller.readFile("original"));
                                caller.readFile("missing");
                                return 0;
                            } catch (IOException missing) {
                                caller.err().print(missing.getMessage());
                                return 1;
                            }
                        })) {
            FakeCaller client = new FakeCaller(request());
            client.files.put("original", new byte[300_000]);
            assertThat(AdminClient.execute(socket(), client)).isEqualTo(1);
            assertThat(client.files.get("copy")).isEqualTo(new byte[300_000]);
            assertThat(client.output()).isEqualTo("No such file or directory");
        }
    }

    @Test
    void prompts_areAnsweredByTheClient() throws Exception {
        try (AdminServer _ =
                AdminServer.open(
                        socket(),
                        caller -> {
                            try {
                                caller.out().print(caller.ask("Username: ", false).orElse("?"));
                                caller.out().print(caller.ask("Password: ", true).orElse("?"));
                                caller.out().print(caller.key(10).orElse('?'));
                            } catch (IOException disconnected) {
                                return 1;
                            }
                            return 0;
                        })) {
            FakeCaller client = new FakeCaller(request());
            assertThat(AdminClient.execute(socket(), client)).isZero();
            assertThat(client.output()).isEqualTo("Username: false?q");
        }
    }

    @Test
    void clientDisconnect_interruptsTheCommand() throws Exception {
        CountDownLatch started = new CountDownLatch(1);
        CountDownLatch interrupted = new CountDownLatch(1);
        try (AdminServer _ =
                AdminServer.open(
                        socket(),
                        _ -> {
                            started.countDown();
                            try {
                                new CountDownLatch(1).await();
                            } catch (InterruptedException disconnected) {
                                interrupted.countDown();
                                throw disconnected;
                            }
                            return 0;
                        })) {
            try (SocketChannel channel = SocketChannel.open(address())) {
                Frame.request(request()).write(Channels.newOutputStream(channel));
                started.await();
            }
            interrupted.await();
        }
        assertThat(interrupted.getCount()).isZero();
    }

    @Test
    void socket_isAccessibleOnlyToItsOwner() throws Exception {
        try (AdminServer _ = AdminServer.open(socket(), _ -> 0)) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(socket())))
                    .isEqualTo("rw-------");
        }
        assertThat(socket()).doesNotExist();
    }

    @Test
    void secondDaemon_isRefused_butAStaleSocketIsRemoved() throws Exception {
        try (AdminServer _ = AdminServer.open(socket(), _ -> 0)) {
            assertThatThrownBy(() -> AdminServer.open(socket(), _ -> 0))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("another daemon");
        }
        StaleSocket.create(socket());
        try (AdminServer _ = AdminServer.open(socket(), _ -> 3)) {
            assertThat(AdminClient.execute(socket(), new FakeCaller(request()))).isEqualTo(3);
        }
    }

    @Test
    void missingDaemon_isReported() {
        assertThatThrownBy(() -> AdminClient.execute(socket(), new FakeCaller(request())))
                .isInstanceOf(AdminClient.NotListeningException.class);
    }

    @Test
    void malformedRequest_doesNotAffectLaterOnes() throws Exception {
        try (AdminServer _ = AdminServer.open(socket(), _ -> 0)) {
            for (byte[] garbage :
                    List.of(
                            new byte[] {99, 0, 0, 0, 0},
                            new byte[] {0, 127, 127, 127, 127},
                            new byte[] {0, 0, 0, 0, 1, 99},
                            new byte[] {1, 0, 0, 0, 0})) {
                try (SocketChannel channel = SocketChannel.open(address())) {
                    channel.write(ByteBuffer.wrap(garbage));
                    channel.shutdownOutput();
                    byte[] answer = Channels.newInputStream(channel).readAllBytes();
                    assertThat(answer.length).isLessThan(200);
                }
            }
            assertThat(AdminClient.execute(socket(), new FakeCaller(request()))).isZero();
        }
    }

    private Path socket() {
        return directory.resolve("admin.sock");
    }

    private UnixDomainSocketAddress address() {
        return UnixDomainSocketAddress.of(socket());
    }

    private static AdminRequest request() {
        return new AdminRequest(List.of("pcs"), Map.of(), 0, 0);
    }

    /** A client with in-memory files, whose standard output and error share one buffer. */
    private static final class FakeCaller implements Caller {
        private final AdminRequest request;
        private final ByteArrayOutputStream captured = new ByteArrayOutputStream();
        private final PrintStream out = new PrintStream(captured, true, StandardCharsets.UTF_8);
        private final Map<String, byte[]> files = new HashMap<>();

        FakeCaller(AdminRequest request) {
            this.request = request;
        }

        String output() {
            return captured.toString(StandardCharsets.UTF_8);
        }

        @Override
        public AdminRequest request() {
            return request;
        }

        @Override
        public PrintStream out() {
            return out;
        }

        @Override
        public PrintStream err() {
            return out;
        }

        @Override
        public byte[] readFile(String path) throws IOException {
            byte[] content = files.get(path);
            if (content == null) {
                throw new IOException("No such file or directory");
            }
            return content;
        }

        @Override
        public void writeFile(String path, byte[] content) {
            files.put(path, content);
        }

        @Override
        public Optional<String> ask(String prompt, boolean secret) {
            return secret ? Optional.empty() : Optional.of(prompt + secret);
        }

        @Override
        public Optional<Character> key(long waitMs) {
            return Optional.of('q');
        }
    }
}
