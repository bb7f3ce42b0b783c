package io.aplomb.daemon.rpc;

import io.aplomb.daemon.cache.Peers;
import io.aplomb.host.rpc.Call;
import io.aplomb.host.rpc.ConnectionPool;
import io.aplomb.host.rpc.Transport;
import java.io.IOException;
import java.time.Duration;

/** Requests to the machines of the cluster, on one lasting connection for each. Thread-safe. */
public final class PooledTransport implements Transport {

    /** Less than the two minutes after which the other machine closes an idle connection. */
    private static final Duration IDLE_LIMIT = Duration.ofMinutes(1);

    private final String self;
    private final Transport local;
    private final ConnectionPool<String, Peers.Connection> connections;

    /**
     * Creates the pool.
     *
     * @param local serves the requests to this machine
     */
    public PooledTransport(String self, Transport local, Peers peers) {
        this.self = self;
        this.local = local;
        this.connections = new ConnectionPool<>(peers::connection, 1, IDLE_LIMIT);
    }

    @Override
    public String send(String machine, Call call) throws IOException {
        if (machine.equals(self)) {
            return local.send(machine, call);
        }
        return connections.use(machine, connection -> connection.send(call));
    }
}
