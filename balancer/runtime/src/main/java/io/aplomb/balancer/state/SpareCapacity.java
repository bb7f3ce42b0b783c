package io.aplomb.balancer.state;

import java.util.List;

/** How many more connections servers of a backend take; -1 when one has no limit. */
final class SpareCapacity {
    private SpareCapacity() {}

    /** Manual 7.3.2 "connslots". */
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

    /** Manual 7.3.2 "be_conn_free". */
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
