package io.aplomb.vip.virtualserver;

import io.aplomb.vip.lvs.pool.Pool;
import io.aplomb.vip.model.VirtualServer;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;

/**
 * Forwarding implementation that distributes the connections of virtual servers to real servers.
 * Not thread-safe.
 */
public interface ServerTables extends Closeable {

    /** Virtual server with its current pool. */
    record Served(VirtualServer server, Pool pool) {}

    /**
     * Applies the given pools, changing only what differs. Every call passes the same virtual
     * servers.
     *
     * @throws IOException if a change is rejected; a later call completes what is missing
     */
    void serve(List<Served> all) throws IOException;

    /** Removes all services except those that the successors have taken over. */
    void clear(List<ServerTables> successors) throws IOException;

    @Override
    void close();
}
