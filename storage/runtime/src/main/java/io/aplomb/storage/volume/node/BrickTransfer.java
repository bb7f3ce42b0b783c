package io.aplomb.storage.volume.node;

import io.aplomb.cluster.agent.AgentPaths;
import io.aplomb.host.control.MachineStreams;
import io.aplomb.host.rpc.Call;
import io.aplomb.host.rpc.Operation;
import io.aplomb.host.rpc.Operation.Empty;
import io.aplomb.storage.gluster.BrickCopy;
import io.aplomb.storage.gluster.BrickFiles;
import io.aplomb.storage.gluster.BrickManifest;
import io.aplomb.storage.gluster.BrickStaging;
import io.aplomb.storage.gluster.LocalBrick;
import io.aplomb.storage.rsync.RsyncClient;
import io.aplomb.storage.rsync.RsyncServer;
import io.aplomb.storage.rsync.RsyncServer.Greeting;
import io.aplomb.storage.rsync.TreeView;
import io.aplomb.storage.volume.Brick;
import io.aplomb.storage.volume.Volume;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The two streams with which a brick is copied to another machine: first its files, with rsync, and
 * then its {@link BrickManifest}. Any thread may call {@link #abort} and {@link #receivedBytes}.
 */
final class BrickTransfer {
    static final Operation<Request, Empty> STREAM =
            Operation.of("volumes.read-brick", Request.class);

    private static final Logger LOG = LoggerFactory.getLogger(BrickTransfer.class);

    /** The time in which a slow disk yields a buffer of the manifest. */
    private static final int SILENCE_LIMIT_MS = 120_000;

    /**
     * Hard links are left to {@link BrickCopy}, because rsync would give all names the contents of
     * the first, which a client may have replaced. Gluster's records of missed changes describe the
     * source. With a rule for attributes, rsync no longer leaves out those of the system itself.
     */
    private static final List<String> OPTIONS =
            List.of(
                    "--delete",
                    "--ignore-errors",
                    "--exclude=/.glusterfs",
                    "--exclude=/.glusterfs-anonymous-inode-*",
                    "--filter=-x trusted.afr.*",
                    "--filter=-x system.*");

    private final Brick receiver;
    private final MachineStreams streams;
    private final AgentPaths paths;
    private final RsyncClient rsync;
    private volatile @Nullable Socket reading;

    record Request(ServerClient.BrickName brick, Brick receiver, Part part) {}

    enum Part {
        /** Only the answer whether the source could serve the others. */
        NONE,
        FILES,
        MANIFEST
    }

    /** Finds the files of a brick of this machine that is online. */
    interface Bricks {
        BrickFiles find(ServerClient.BrickName name) throws IOException;
    }

    BrickTransfer(Brick receiver, MachineStreams streams, AgentPaths paths) {
        this.receiver = receiver;
        this.streams = streams;
        this.paths = paths;
        this.rsync = new RsyncClient(streams, paths);
    }

    /** Fails if this machine or the source lacks what the transfer needs. */
    void requirePossible(Volume volume, Brick source) throws IOException {
        RsyncClient.program(paths);
        open(volume, source, Part.NONE).close();
    }

    /** Makes or continues the copy, compares it, and returns the number of its entries. */
    long receive(Volume volume, Brick source, BrickStaging staging)
            throws IOException, InterruptedException {
        List<String> options = new ArrayList<>(OPTIONS);
        options.add("--partial-dir=" + staging.directory().resolve("partial"));
        if (staging.prepareCopy()) {
            // After a power failure, a file can have its size and time, and lack its contents.
            options.add("--checksum");
        }
        try (Socket socket = open(volume, source, Part.FILES)) {
            String error = rsync.copyChanging(volume.node(source), socket, options, staging.copy());
            if (!error.isEmpty()) {
                LOG.info("{}: the first file that was not copied: {}", volume.name(), error);
            }
        }
        try (Socket socket = open(volume, source, Part.MANIFEST)) {
            return BrickCopy.complete(
                    new BrickFiles(staging.copy()),
                    new DataInputStream(new BufferedInputStream(socket.getInputStream())));
        }
    }

    /** Ends a wait for a silent source, which an interrupt does not. */
    void abort() throws IOException {
        Socket socket = reading;
        if (socket != null && !socket.isClosed()) {
            socket.setSoLinger(true, 0);
            socket.close();
        }
    }

    /** Returns the bytes of the running rsync, or 0. */
    long receivedBytes() {
        return rsync.receivedBytes();
    }

    private Socket open(Volume volume, Brick source, Part part) throws IOException {
        Request request = new Request(new ServerClient.BrickName(volume, source), receiver, part);
        Socket socket = streams.open(volume.node(source), Call.of(STREAM, request));
        try {
            reading = socket;
            socket.setSoTimeout(SILENCE_LIMIT_MS);
            String problem = Greeting.receive(socket).problem();
            if (!problem.isEmpty()) {
                throw new IOException(volume.node(source) + ": " + problem);
            }
            return socket;
        } catch (IOException failed) {
            socket.close();
            throw failed;
        }
    }

    /** Serves one of the streams. */
    static void serve(Call call, Socket socket, Bricks bricks, AgentPaths paths)
            throws IOException, InterruptedException {
        Request request = call.request(STREAM);
        BrickFiles files;
        try {
            files = bricks.find(request.brick());
            RsyncClient.program(paths);
        } catch (IOException refused) {
            new Greeting(0, String.valueOf(refused.getMessage())).send(socket);
            return;
        }
        new Greeting(0, "").send(socket);
        if (request.part() == Part.MANIFEST) {
            var out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
            BrickManifest.write(
                    files,
                    LocalBrick.countersOf(request.brick().volume(), request.receiver()),
                    out);
            out.flush();
        } else if (request.part() == Part.FILES) {
            Path views =
                    Files.createDirectories(
                            paths.run().resolve("aplomb-bricks"),
                            PosixFilePermissions.asFileAttribute(
                                    PosixFilePermissions.fromString("rwx------")));
            TreeView.closeAbandoned(views, paths);
            try (TreeView view = TreeView.open(files.root(), views, paths)) {
                RsyncServer.serve(socket, files.root(), view, views);
            }
        }
    }
}
