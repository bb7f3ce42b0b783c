package io.aplomb.databases.node;

import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.cluster.node.LostNodes;
import io.aplomb.databases.model.ReplicaSet;
import io.aplomb.linux.netlink.TcpSockets;
import java.io.IOException;
import java.net.InetAddress;
import java.util.Set;

/**
 * The listener that resets the database connections from a node that the cluster has lost or
 * excluded. Their open transactions would otherwise keep their locks until TCP's keepalive fails,
 * after two hours. Thread-safe.
 */
record LostClients(ClusterNode node) implements LostNodes.Listener {
    @Override
    public void lost(Set<InetAddress> addresses, ClusterState state) throws IOException {
        for (String name : SetStore.names(state)) {
            ReplicaSet set = new SetStore(node, name).set();
            if (set.primary().equals(node.self())) {
                TcpSockets.abortOnPort(set.settings().port(), addresses::contains);
            }
        }
    }
}
