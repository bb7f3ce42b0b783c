package io.aplomb.balancer.state;

import java.util.List;

/**
 * Computes how many more connections a backend's servers can accept; -1 if any of them has no
 * limit.
 */
final class SpareCapacity {
    private SpareCapacity() {}

    /** Computes "connslots" (manual 7.3.2). */
    static long withQueues(List<ServerRuntime> servers) {
        long slots = 0;
        for (ServerRuntime server : servers) {
            if (server.isUp()) {
                if (server.maxConn() == 0 || server.config().maxQueue() == 0) {
                    return -1;
                }
                slots +=
                        server.maxConn()
                                - server.connections()
                                + Math.max(0, server.config().maxQueue() - server.queued());
            }
        }
        return slots;
    }

    /** Computes "be_conn_free" (manual 7.3.2). */
    static long withoutQueues(List<ServerRuntime> servers) {
        long free = 0;
        for (ServerRuntime server : servers) {
            long ofServer = server.freeConnections();
            if (ofServer < 0) {
                return -1;
            }
            free += ofServer;
        }
        return free;
    }
}
