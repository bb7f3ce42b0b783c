package io.aplomb.daemon.rpc;

import io.aplomb.daemon.cache.Peers;
import io.aplomb.host.rpc.Call;
import io.aplomb.host.rpc.Transport;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/** Requests to the machines of the cluster, on one lasting connection for each. Thread-safe. */
public final class PooledTransport implements Transport {

    private final String self;
    private final Transport local;
    private final Peers peers;
    private final Map<String, Peers.Connection> connections = new ConcurrentHashMap<>();

    /**
     * Creates the pool.
     *
     * @param local serves the requests to this machine
     */
    public PooledTransport(String self, Transport local, Peers peers) {
        this.self = self;
        this.local = local;
        this.peers = peers;
    }

    @Override
    public String send(String machine, Call call) throws IOException {
        if (machine.equals(self)) {
            return local.send(machine, call);
        }
        // A connection that is in use is not in the map, so a slow request delays no other.
        Peers.Connection connection =
                Objects.requireNonNullElseGet(
                        connections.remove(machine), () -> peers.connection(machine));
        try {
            return connection.send(call);
        } finally {
            if (connections.putIfAbsent(machine, connection) != null) {
                connection.close();
            }
        }
    }
}
