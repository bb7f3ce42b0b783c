package io.aplomb.storage.rsync;

import io.aplomb.host.rpc.Json;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * The source's second message in a run that asks for what has changed since an earlier one.
 * Immutable.
 *
 * @param id identifies the source's {@link TreeListing} from before this run
 * @param digest see {@link TreeListing#digest}
 * @param paths see {@link TreeListing#changes}; if it is empty, the run must copy the whole tree
 */
public record Changes(String id, long digest, Optional<List<String>> paths) {
    private static final int MAX_BYTES = 1 << 27;

    /** Writes this message as JSON, after its length in four bytes. */
    public void send(Socket socket) throws IOException {
        byte[] bytes = Json.write(this).getBytes(StandardCharsets.UTF_8);
        socket.getOutputStream()
                .write(
                        ByteBuffer.allocate(Integer.BYTES + bytes.length)
                                .putInt(bytes.length)
                                .put(bytes)
                                .array());
    }

    static Changes receive(Socket socket) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        int length = in.readInt();
        if (length < 0 || length > MAX_BYTES) {
            throw new IOException("the list of changes is too long");
        }
        return Json.read(new String(in.readNBytes(length), StandardCharsets.UTF_8), Changes.class);
    }
}
