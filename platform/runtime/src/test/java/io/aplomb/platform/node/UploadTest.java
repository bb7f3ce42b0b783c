package io.aplomb.platform.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.aplomb.host.control.MachineStreams;
import io.aplomb.host.process.SystemPrograms;
import io.aplomb.host.rpc.AdminServer;
import io.aplomb.host.rpc.Call;
import io.aplomb.host.rpc.Operations;
import io.aplomb.platform.compile.Artifact;
import io.aplomb.platform.release.Archive;
import io.aplomb.platform.release.FileList;
import io.aplomb.platform.release.HashCache;
import io.aplomb.platform.release.Manifest;
import io.aplomb.platform.release.SourceTree;
import java.io.ByteArrayInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
        uploadThrough(
                new Operations()
                        .onStream(ReleaseTransfer.UPLOAD, new ReleaseTransfer(streams)::relay),
                machine);
    }

    private void uploadThrough(Operations daemon, Operations machine) throws Exception {
        Path socket = directory.resolve("socket");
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

    /** Makes the archive that of 20 files, of which some have a text in place of their mebibyte. */
    private void writeFiles(int texts) throws IOException {
        Path tree = Files.createDirectories(directory.resolve("tree"));
        for (int i = 0; i < 20; i++) {
            byte[] contents = new byte[i < texts ? 1 : 1 << 20];
            Arrays.fill(contents, (byte) (i + 1));
            Files.write(tree.resolve("%02d".formatted(i)), contents);
        }
        archive =
                Archive.of(
                        FileList.scan(new SourceTree(tree, "app", false), HashCache.none()),
                        "root");
    }

    /** Uploads the archive, and ends the connection after some whole MiB and a half. */
    private void interruptAfter(int mebibytes) {
        assertThatIOException()
                .isThrownBy(() ->
                        uploadTo((call, socket) -> {
                            byte[] part =
                                    socket.getInputStream().readNBytes((2 * mebibytes + 1) << 19);
                            new Reception(releases)
                                    .serve(
                                            call.request(ReleaseTransfer.UPLOAD),
                                            new ByteArrayInputStream(part),
                                            OutputStream.nullOutputStream());
                        }))
                .withMessageContaining("has ended");
        assertThat(release()).doesNotExist();
    }

    /** Uploads the archive, compares the copy, and returns the whole MiB of the last stream. */
    private long finishUpload() throws Exception {
        AtomicLong sentBytes = new AtomicLong();
        Operations machine =
                new Operations()
                        .on(Releases.BASE, releases::base)
                        .onStream(
                                ReleaseTransfer.UPLOAD,
                                (offer, in, out) -> {
                                    sentBytes.set(offer.sizeBytes());
                                    new Reception(releases).serve(offer, in, out);
                                });
        uploadThrough(machine, machine);
        assertThat(
                        FileList.scan(new SourceTree(release(), "app", false), HashCache.none())
                                .entries())
                .isEqualTo(archive.manifest().entries());
        assertThat(directory.resolve("releases").toFile().list())
                .noneMatch(name -> name.contains("partial") || name.contains("arrived"));
        return sentBytes.get() >> 20;
    }

    private Path release() {
        try {
            return directory.resolve("releases/%s/app".formatted(archive.manifest().digest()));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    @Test
    void interruptedUpload_resumes_alsoWithAnotherDaemon_andAfterShorterAttempts()
            throws Exception {
        writeFiles(0);
        interruptAfter(5);
        releases = new Releases(directory.resolve("releases"), Runnable::run);
        interruptAfter(7);
        interruptAfter(0);

        assertThat(finishUpload()).isEqualTo(20 - 5 - 7);
        assertThat(lines.getLast())
                .isEqualTo("n2: resuming; 13 files and directories have already arrived");
    }

    @Test
    void interruptedUpload_ofAChangedRelease_alsoUsesTheLastOne() throws Exception {
        writeFiles(10);
        finishUpload();
        writeFiles(0);
        interruptAfter(6);

        assertThat(finishUpload()).isEqualTo(10 - 6);
    }

    @ParameterizedTest
    @CsvSource({
        "truncate -s 0 */app/02, 16",
        "truncate -s 200 *.manifest, 18",
        "truncate -s 0 *.manifest, 20",
        "truncate -s 0 */app/02; truncate -s 1M */app/02, 20"
    })
    void interruptedUpload_afterAPowerCut_usesNoDamagedFile(String damage, long mebibytes)
            throws Exception {
        writeFiles(0);
        interruptAfter(5);
        SystemPrograms.run("sh", "-ec", "cd \"$0\"; " + damage, directory + "/releases");

        assertThat(finishUpload()).isEqualTo(mebibytes);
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
