package io.aplomb.platform.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.aplomb.base.Bytes;
import io.aplomb.daemon.platform.AplombPlatform;
import io.aplomb.daemon.platform.NodeClient;
import io.aplomb.host.process.StateDirectory;
import io.aplomb.host.rpc.AdminServer;
import io.aplomb.host.rpc.Operations;
import io.aplomb.platform.compile.Artifact;
import io.aplomb.testkit.SlowTest;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UploadTest {
    private static final int MEBIBYTE = 1 << 20;

    @TempDir private Path directory;

    /** {@code MachineConnectionTest} covers the connection from the daemon to the machine. */
    @Test
    @SlowTest
    void upload_of100Megabytes_opensOneConnection() throws Exception {
        Set<Thread> connections = ConcurrentHashMap.newKeySet(); // each has a thread of its own
        List<String> lines = new ArrayList<>();
        AtomicLong receivedBytes = new AtomicLong();
        Operations machine =
                new Operations()
                        .onVoid(
                                MachineClient.APPEND,
                                chunk -> receivedBytes.addAndGet(chunk.content().toArray().length))
                        .onVoid(MachineClient.UNPACK, _ -> {});
        Operations daemon =
                new Operations()
                        .on(
                                NodeClient.FORWARD,
                                forward -> {
                                    connections.add(Thread.currentThread());
                                    return machine.handle(forward.call());
                                });
        AplombPlatform platform = new AplombPlatform(Map.of("APLOMB_STATE", directory.toString()));

        try (AdminServer _ = AdminServer.open(new StateDirectory(directory).socket(), daemon)) {
            new MachineClient(platform.daemons(), "n2")
                    .upload(
                            out -> {
                                for (int i = 0; i < 100; i++) {
                                    out.write(new byte[MEBIBYTE]);
                                }
                            },
                            new Artifact("app", "root", "digest", "app", true),
                            lines::add);
        }

        assertThat(receivedBytes).hasValue(100L * MEBIBYTE);
        assertThat(connections).hasSize(1);
        assertThat(lines.getFirst()).startsWith("n2: ").contains("earlier version");
    }

    @Test
    void upload_whoseUnpackingTakesMinutes_showsTheTimeLeft() throws Exception {
        AtomicLong minutes = new AtomicLong();
        List<String> lines = new ArrayList<>();
        Operations machine =
                new Operations()
                        .on(MachineClient.BEGIN_UPLOAD, _ -> Bytes.EMPTY)
                        .onVoid(MachineClient.APPEND, _ -> {})
                        .onVoid(MachineClient.END_UPLOAD, _ -> {})
                        .on(
                                MachineClient.UNPACKING,
                                _ ->
                                        new Unpacking.Status(
                                                minutes.incrementAndGet() < 5
                                                        ? Unpacking.State.RUNNING
                                                        : Unpacking.State.COMPLETE,
                                                minutes.get() * MEBIBYTE));

        new Upload(
                        new MachineClient(machine.local(), "n2"),
                        new Artifact("app", "root", "digest", "app", true),
                        () -> minutes.get() * 60_000)
                .run(out -> out.write(new byte[5 * MEBIBYTE]), lines::add);

        assertThat(lines)
                .filteredOn(line -> line.matches("n2: unpacking: .* of 5.* left"))
                .hasSize(4);
    }

    @Test
    void unpacking_thatIsStopped_endsWithAFailure() throws Exception {
        Unpacking unpacking =
                new Unpacking(
                        input -> {
                            try (InputStream endless = input.open(Path.of("/dev/zero"))) {
                                return endless.transferTo(OutputStream.nullOutputStream()) > 0;
                            }
                        });
        assertThat(unpacking.status().state()).isEqualTo(Unpacking.State.RUNNING);

        unpacking.stop();

        assertThatIOException().isThrownBy(unpacking::status);
    }

    @Test
    void upload_toADistantMachine_takesFewRequests() throws Exception {
        List<Integer> sizes = new ArrayList<>();
        Operations machine =
                new Operations()
                        .onVoid(MachineClient.APPEND, chunk -> sizes.add(chunk.content().length()))
                        .onVoid(MachineClient.UNPACK, _ -> {});
        long requestMs = 40;

        new Upload(
                        new MachineClient(machine.local(), "n2"),
                        new Artifact("app", "root", "digest", "app", true),
                        () -> sizes.size() * requestMs)
                .run(out -> out.write(new byte[5 * MEBIBYTE]), _ -> {});

        assertThat(sizes).hasSizeLessThan(16).allMatch(size -> size <= MEBIBYTE);
    }
}
