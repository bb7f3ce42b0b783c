package io.aplomb.storage.volume.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.aplomb.host.control.MachineStreams;
import io.aplomb.host.process.SystemPrograms;
import io.aplomb.host.rpc.Call;
import io.aplomb.host.rpc.Json;
import io.aplomb.host.rpc.Operation;
import io.aplomb.host.rpc.Operation.Empty;
import io.aplomb.storage.gluster.BrickSeed;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The stream that gives one brick its {@link BrickSeed}. The sender writes a tar archive in blocks,
 * and an empty block. The server answers when the tree is complete, awaits one byte, places the
 * tree, and answers again. If the stream ends before that, the tree is discarded.
 */
final class SeedStream implements Closeable {
    static final Operation<Request, Empty> STREAM =
            Operation.of("volumes.seed-brick", Request.class);

    private static final Logger LOG = LoggerFactory.getLogger(SeedStream.class);
    private static final int BLOCK_BYTES = 64 << 10;

    /** A server waits this long for the slowest other one. */
    private static final int SILENCE_LIMIT_MS = 3_600_000;

    /** Gluster keeps its own attributes in the class "trusted", and no backup has any. */
    private static final List<String> OPTIONS =
            List.of(
                    "--numeric-owner",
                    "--acls",
                    "--xattrs",
                    "--xattrs-include=*",
                    "--xattrs-exclude=trusted.*",
                    "--warning=no-timestamp");

    private final String node;
    private final Link link;
    private final AtomicLong sentBytes = new AtomicLong();

    /**
     * A request.
     *
     * @param top the GFID of the tree's directory
     */
    record Request(ServerClient.BrickName brick, String top) {}

    private record Answer(long entries, String problem) {}

    /** One end of the connection. Closing it also ends a call that waits for the other end. */
    record Link(InputStream in, OutputStream out, Closeable closer) {
        static Link of(Socket socket) throws IOException {
            socket.setSoTimeout(SILENCE_LIMIT_MS);
            return new Link(
                    socket.getInputStream(),
                    socket.getOutputStream(),
                    () -> {
                        if (!socket.isClosed()) {
                            socket.setSoLinger(true, 0);
                            socket.close();
                        }
                    });
        }

        static Link of(Pipe incoming, Pipe outgoing) {
            return new Link(
                    Channels.newInputStream(incoming.source()),
                    Channels.newOutputStream(outgoing.sink()),
                    () -> {
                        incoming.source().close();
                        outgoing.sink().close();
                    });
        }
    }

    /** Opens the stream to the server of a brick. */
    interface Opener {
        SeedStream open(String node, Request request) throws IOException;
    }

    /** The server's side of a stream. */
    interface Server {
        void serve(Link link) throws IOException, InterruptedException;
    }

    private SeedStream(String node, Link link) {
        this.node = node;
        this.link = link;
    }

    static SeedStream toOther(String node, MachineStreams streams, Request request)
            throws IOException {
        return new SeedStream(node, Link.of(streams.open(node, Call.of(STREAM, request))));
    }

    /** A daemon has no connection to itself, so its own brick is served through pipes. */
    static SeedStream toSelf(String node, Server server) throws IOException {
        Pipe there = Pipe.open();
        Pipe back = Pipe.open();
        Link far = Link.of(there, back);
        Runnable serving =
                () -> {
                    try (Closeable _ = far.closer()) {
                        server.serve(far);
                    } catch (IOException | InterruptedException failed) {
                        LOG.info(
                                "the stream to this machine's brick has ended: {}",
                                failed.toString());
                    }
                };
        Thread.ofPlatform().daemon().name("brick-stream").start(serving);
        return new SeedStream(node, Link.of(back, there));
    }

    long sentBytes() {
        return sentBytes.get();
    }

    /** Sends the entries of a private directory, and returns how many the server has prepared. */
    long send(Path directory) throws IOException, InterruptedException {
        awaitAnswer();
        var out = new DataOutputStream(new BufferedOutputStream(link.out()));
        try (Tar tar = Tar.start(directory, "--create", "--format=pax", "--sparse", ".")) {
            InputStream archive = tar.process().getInputStream();
            for (byte[] block = archive.readNBytes(BLOCK_BYTES);
                    block.length > 0;
                    block = archive.readNBytes(BLOCK_BYTES)) {
                out.writeInt(block.length);
                out.write(block);
                sentBytes.addAndGet(block.length);
            }
            tar.await();
        }
        out.writeInt(0);
        out.flush();
        return awaitAnswer();
    }

    /** Has the server place the tree. */
    void place() throws IOException {
        link.out().write(1);
        awaitAnswer();
    }

    private long awaitAnswer() throws IOException {
        Answer answer = Json.read(new DataInputStream(link.in()).readUTF(), Answer.class);
        if (!answer.problem().isEmpty()) {
            throw new IOException(node + ": " + answer.problem());
        }
        return answer.entries();
    }

    @Override
    public void close() throws IOException {
        link.closer().close();
    }

    /** Serves a stream. */
    static void serve(Request request, Link link, BrickTransfer.Bricks bricks)
            throws IOException, InterruptedException {
        var in = new DataInputStream(link.in());
        var out = new DataOutputStream(link.out());
        UUID top = UUID.fromString(request.top());
        try {
            BrickSeed seed = new BrickSeed(bricks.find(request.brick()));
            try {
                Path directory = seed.create();
                out.writeUTF(Json.write(new Answer(0, "")));
                extract(in, directory);
                out.writeUTF(Json.write(new Answer(seed.complete(top), "")));
                in.readByte();
                seed.place(top);
            } finally {
                seed.discard();
            }
            out.writeUTF(Json.write(new Answer(0, "")));
        } catch (IOException failed) {
            out.writeUTF(Json.write(new Answer(0, failed.toString())));
            throw failed;
        }
    }

    private static void extract(DataInputStream in, Path directory)
            throws IOException, InterruptedException {
        try (Tar tar = Tar.start(directory, "--extract", "--same-permissions")) {
            try (OutputStream archive = tar.process().getOutputStream()) {
                for (int length = in.readInt(); length > 0; length = in.readInt()) {
                    archive.write(in.readNBytes(Math.min(length, BLOCK_BYTES)));
                }
            }
            tar.await();
        }
    }

    /** A running tar, with the file of its messages. */
    private record Tar(Process process, Path errors) implements Closeable {
        private static final int MESSAGE_BYTES = 500;

        static Tar start(Path directory, String... arguments) throws IOException {
            List<String> command = new ArrayList<>();
            command.add(SystemPrograms.find("tar", "tar").toString());
            command.addAll(List.of("--directory=" + directory, "--file=-"));
            command.addAll(OPTIONS);
            command.addAll(List.of(arguments));
            Path errors = Files.createTempFile("aplomb-tar", "");
            ProcessBuilder builder = new ProcessBuilder(command).redirectError(errors.toFile());
            builder.environment().clear();
            builder.environment().putAll(SystemPrograms.ENVIRONMENT);
            return new Tar(builder.start(), errors);
        }

        /** A warning also counts as a failure, because tar only warns of a lost attribute. */
        void await() throws IOException, InterruptedException {
            int status = process.waitFor();
            if (status != 0 || Files.size(errors) > 0) {
                try (InputStream text = Files.newInputStream(errors)) {
                    throw SystemPrograms.failure(
                            "tar", status, new String(text.readNBytes(MESSAGE_BYTES), UTF_8));
                }
            }
        }

        @Override
        public void close() throws IOException {
            process.destroyForcibly().onExit().join();
            Files.delete(errors);
        }
    }
}
