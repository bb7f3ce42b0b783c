package io.aplomb.platform.node;

import io.aplomb.host.control.MachineStreams;
import io.aplomb.host.rpc.Call;
import io.aplomb.host.rpc.Operation;
import io.aplomb.host.rpc.Operation.Empty;
import io.aplomb.platform.compile.Artifact;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.util.Map;

/** The streams in which releases travel between the daemons. */
public record ReleaseTransfer(MachineStreams streams) {
    /** The stream from which a machine that has missed an {@link Upload} gets the release. */
    public static final Operation<Artifact, Empty> SEND =
            Operation.of("platform.send-release", Artifact.class);

    /** The stream of an {@link Upload}, from the command and then between the daemons. */
    static final Operation<Offer, Empty> UPLOAD = Operation.of("platform.upload", Offer.class);

    private static final int SILENCE_LIMIT_MS = (int) Reception.SILENCE_LIMIT.toMillis();

    /**
     * A release for a machine.
     *
     * @param sizeBytes the size of the files that are sent
     */
    record Offer(String machine, String digest, String series, long sizeBytes) {}

    static Map<String, MachineStreams.Service> services(Releases releases) {
        return Map.of(
                SEND.name(),
                (request, socket) -> releases.send(request.request(SEND), socket.getOutputStream()),
                UPLOAD.name(),
                (request, socket) ->
                        new Reception(releases)
                                .serve(
                                        request.request(UPLOAD),
                                        socket.getInputStream(),
                                        socket.getOutputStream()));
    }

    /** Copies a release to this machine, where it appears completely or not at all. */
    public void fetch(String machine, Artifact artifact) throws IOException, InterruptedException {
        try (Socket socket = streams.open(machine, Call.of(SEND, artifact))) {
            socket.setSoTimeout(SILENCE_LIMIT_MS);
            Releases.local().receive(artifact.digest(), socket.getInputStream());
        }
    }

    /** Passes a command's upload on to its machine, and that machine's answers back. */
    void relay(Offer offer, InputStream in, OutputStream out) throws IOException {
        Socket socket;
        try {
            socket = streams.open(offer.machine(), Call.of(UPLOAD, offer));
        } catch (IOException unreachable) {
            Receipt.of(unreachable).write(out);
            in.transferTo(OutputStream.nullOutputStream());
            return;
        }
        try (socket) {
            // An orderly close would wait for the thread that is writing.
            socket.setSoLinger(true, 0);
            socket.setSoTimeout(SILENCE_LIMIT_MS);
            Thread.ofVirtual().name("upload-release").start(() -> forward(in, socket));
            socket.getInputStream().transferTo(out);
        }
    }

    private static void forward(InputStream in, Socket socket) {
        try (socket) {
            in.transferTo(socket.getOutputStream());
        } catch (IOException _) {
            // The command gets no receipt, and reports that.
        }
    }
}
