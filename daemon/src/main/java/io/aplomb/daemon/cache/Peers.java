package io.aplomb.daemon.cache;

import io.aplomb.host.rpc.Call;
import io.aplomb.host.rpc.Json;
import io.aplomb.host.rpc.Operation;
import io.aplomb.host.rpc.RpcClient;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;

/** The other machines of the cluster. Thread-safe. */
public interface Peers {
    /** A connection to a daemon, which is opened when needed. It carries one request at a time. */
    interface Connection extends Closeable, RpcClient {
        /** Sends a request at most once, and returns the response as JSON. */
        String send(Call call) throws IOException;

        @Override
        default <Q, R> R call(Operation<Q, R> operation, Q request) throws IOException {
            return Json.read(send(Call.of(operation, request)), operation.response());
        }
    }

    /** Returns the names of the other members; none outside a cluster. */
    List<String> names() throws IOException;

    /** Returns a connection that is not open yet. */
    Connection connection(String machine);
}
