package io.aplomb.platform.node;

import io.aplomb.host.control.MachineStreams;
import io.aplomb.host.rpc.Call;
import io.aplomb.host.rpc.Operation;
import io.aplomb.host.rpc.Operation.Empty;
import io.aplomb.platform.compile.Artifact;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.file.Path;

/** The copy of a release from another machine, for one that has missed its upload. */
public record ReleaseTransfer(MachineStreams streams) {
    /** The stream that carries a release. */
    public static final Operation<Artifact, Empty> SEND =
            Operation.of("platform.send-release", Artifact.class);

    /** The time for which the other machine may send nothing. */
    private static final int SILENCE_LIMIT_MS = 60_000;

    static void serve(Call request, Socket socket) throws IOException {
        OutputStream out = new BufferedOutputStream(socket.getOutputStream());
        new Releases(Path.of(Artifact.RELEASES)).send(request.request(SEND), out);
        out.flush();
    }

    /** Copies a release to this machine, where it appears completely or not at all. */
    public void fetch(String machine, Artifact artifact) throws IOException, InterruptedException {
        try (Socket socket = streams.open(machine, Call.of(SEND, artifact))) {
            socket.setSoTimeout(SILENCE_LIMIT_MS);
            new Releases(Path.of(Artifact.RELEASES))
                    .receive(artifact.digest(), socket.getInputStream());
        }
    }
}
