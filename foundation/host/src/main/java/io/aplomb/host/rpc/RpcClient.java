package io.aplomb.host.rpc;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;

/** The calling side of the local protocol. Thread-safe. */
public interface RpcClient {

    /**
     * Calls an operation and waits for the response.
     *
     * @throws CallFailedException if the server reports an error
     * @throws IOException if the server is unreachable or not trusted, or its response is invalid
     */
    <Q, R> R call(Operation<Q, R> operation, Q request) throws IOException;

    /**
     * Returns a client of an {@link AdminServer}. Each call has its own connection, and ends when
     * its thread is interrupted.
     */
    static RpcClient of(Path socket) {
        return new RpcClient() {
            @Override
            public <Q, R> R call(Operation<Q, R> operation, Q request) throws IOException {
                try (SocketChannel channel = AdminClient.connect(socket)) {
                    Frame.call(operation, request).write(Channels.newOutputStream(channel));
                    return Frame.result(operation, Frame.read(Channels.newInputStream(channel)));
                }
            }
        };
    }
}
