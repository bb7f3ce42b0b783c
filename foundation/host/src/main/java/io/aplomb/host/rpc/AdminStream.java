package io.aplomb.host.rpc;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;

/**
 * A byte stream in both directions, to a {@link Operations.StreamHandler} behind an admin socket.
 * One thread may read while another writes, and closing it ends both.
 */
public final class AdminStream implements Closeable {
    private final SocketChannel channel;

    private AdminStream(SocketChannel channel) {
        this.channel = channel;
    }

    /** Connects, and returns once the server has accepted the request. */
    public static <Q> AdminStream open(
            Path socket, Operation<Q, Operation.Empty> operation, Q request) throws IOException {
        AdminStream stream = new AdminStream(AdminClient.connect(socket));
        try {
            Frame.call(operation, request).write(stream.out());
            Frame.result(operation, Frame.read(stream.in()));
            return stream;
        } catch (IOException refused) {
            stream.close();
            throw refused;
        }
    }

    /** Returns the server's bytes, without a buffer. */
    public InputStream in() {
        return Channels.newInputStream(channel);
    }

    /** Returns the way to the server, without a buffer. */
    public OutputStream out() {
        return Channels.newOutputStream(channel);
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
