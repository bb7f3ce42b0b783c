package io.aplomb.platform.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.aplomb.host.control.MachineStreams;
import io.aplomb.host.rpc.AdminServer;
import io.aplomb.host.rpc.Call;
import io.aplomb.host.rpc.Operations;
import io.aplomb.platform.compile.Artifact;
import io.aplomb.platform.release.Archive;
import io.aplomb.platform.release.FileList;
import io.aplomb.platform.release.HashCache;
import io.aplomb.platform.release.Manifest;
import io.aplomb.platform.release.SourceTree;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the way of an upload through the local daemon to that of another machine. */
class UploadTest {
    private static final int SIZE_BYTES = 20 << 20;

    @TempDir private Path directory;
    private final List<String> lines = new CopyOnWriteArrayList<>();
    private Releases releases;
    private Archive archive;

    @BeforeEach
    void createFile() throws IOException {
        Path file = Files.write(directory.resolve("app"), new byte[SIZE_BYTES]);
        archive =
                Archive.of(
                        FileList.scan(new SourceTree(file, "app", false), HashCache.none()),
                        "root");
        releases = new Releases(directory.resolve("releases"), Runnable::run);
    }

    private void upload(Operations machine, MachineStreams streams) throws Exception {
        Path socket = directory.resolve("socket");
        Operations daemon =
                new Operations()
                        .onStream(ReleaseTransfer.UPLOAD, new ReleaseTransfer(streams)::relay);
        Artifact artifact = new Artifact("app", "root", archive.manifest().digest(), "app", false);
        try (AdminServer _ = AdminServer.open(socket, daemon)) {
            new Upload(socket, new MachineClient(machine.local(), "n2"), artifact, lines::add)
                    .run(archive);
        }
    }

    /** Returns or fails only once the service has ended too. */
    private void uploadTo(MachineStreams.Service service) throws Exception {
        CompletableFuture<Call> request = new CompletableFuture<>();
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                ExecutorService machine = Executors.newVirtualThreadPerTaskExecutor()) {
            var _ =
                    machine.submit(() -> {
                        try (Socket socket = listener.accept()) {
                            service.serve(request.get(), socket);
                            return socket;
                        }
                    });
            upload(
                    new Operations().on(Releases.BASE, releases::base),
                    (_, call) -> {
                        request.complete(call);
                        return new Socket(listener.getInetAddress(), listener.getLocalPort());
                    });
        }
    }

    private void uploadToReleases() throws Exception {
        uploadTo(
                Objects.requireNonNull(
                        ReleaseTransfer.services(releases).get(ReleaseTransfer.UPLOAD.name())));
    }

    @Test
    void upload_arrives() throws Exception {
        uploadToReleases();

        assertThat(directory.resolve("releases/%s/app".formatted(archive.manifest().digest())))
                .hasSize(SIZE_BYTES);
    }

    @Test
    void upload_toAnEarlierVersion_asksForItsUpgrade() {
        assertThatIOException()
                .isThrownBy(() -> upload(new Operations(), (_, _) -> new Socket()))
                .withMessageContaining("finish the upgrade");
    }

    @Test
    void upload_toAnUnreachableMachine_givesTheCause() {
        MachineStreams none =
                (_, _) -> {
                    throw new IOException("n2: no daemon is listening there");
                };

        assertThatIOException()
                .isThrownBy(() -> upload(new Operations().on(Releases.BASE, releases::base), none))
                .withMessage("n2: no daemon is listening there");
    }

    @Test
    void refusal_reachesTheCommand_whileThatIsStillSending() throws Exception {
        List<Manifest.Entry> entries =
                List.of(
                        new Manifest.Entry(Manifest.Kind.DIRECTORY, "../escaped", 0, ""),
                        archive.manifest().entries().getFirst());
        archive = new Archive(new Manifest("root", entries), archive.trees());

        assertThatIOException().isThrownBy(this::uploadToReleases).withMessageContaining("outside");
        assertThat(directory.resolve("releases")).isEmptyDirectory();
    }

    @Test
    void machine_thatEndsInTheMiddle_failsTheUpload() {
        assertThatIOException()
                .isThrownBy(
                        () -> uploadTo((_, socket) -> socket.getInputStream().skipNBytes(1 << 20)))
                .withMessageContaining("the connection to n2 has ended");
    }

    @Test
    void file_thatShrinksMeanwhile_failsTheUpload() throws Exception {
        Files.write(directory.resolve("app"), new byte[1]);

        assertThatIOException().isThrownBy(this::uploadToReleases).withMessage(Archive.CHANGED);
    }

    @Test
    void slowMachine_reportsItsProgress() throws Exception {
        uploadTo((call, socket) -> {
            InputStream held =
                    new FilterInputStream(socket.getInputStream()) {
                        @Override
                        public int read(byte[] bytes, int from, int length) throws IOException {
                            while (lines.isEmpty()) {
                                Thread.yield();
                            }
                            return in.read(bytes, from, length);
                        }
                    };
            new Reception(releases, Duration.ofMillis(50))
                    .serve(call.request(ReleaseTransfer.UPLOAD), held, socket.getOutputStream());
        });

        assertThat(lines.getFirst()).startsWith("n2: ").contains("of 20");
    }
}
