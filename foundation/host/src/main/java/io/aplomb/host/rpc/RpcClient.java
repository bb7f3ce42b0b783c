package io.aplomb.host.rpc;

import java.io.IOException;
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
                try (LocalConnection connection = new LocalConnection(socket)) {
                    return connection.call(operation, request);
                }
            }
        };
    }

    /** Like {@link #of}, for a series of calls, which share the connections of this process. */
    static RpcClient pooled(Path socket) {
        return new RpcClient() {
            @Override
            public <Q, R> R call(Operation<Q, R> operation, Q request) throws IOException {
                return LocalConnection.POOL.use(socket, open -> open.call(operation, request));
            }
        };
    }

    /**
     * Like {@link #of}, for {@linkplain Operations#onInteractive interactive operations}. Their
     * progress and their questions go to the caller, and their handler is interrupted if the call
     * ends first.
     */
    static RpcClient interactive(Path socket, Caller caller) {
        return new RpcClient() {
            @Override
            public <Q, R> R call(Operation<Q, R> operation, Q request) throws IOException {
                return Frame.result(
                        operation,
                        AdminClient.converse(socket, Frame.call(operation, request), caller));
            }
        };
    }
}
