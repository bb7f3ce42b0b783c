package io.aplomb.databases.node;

import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.Member;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.databases.model.ReplicaSet;
import io.aplomb.linux.netlink.TcpSockets;
import java.io.IOException;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The listener that resets the database connections from a node that the cluster has lost or
 * excluded. Their open transactions would otherwise keep their locks until TCP's keepalive fails,
 * after two hours. Not thread-safe.
 */
final class LostClients {
    private static final Logger LOG = LoggerFactory.getLogger(LostClients.class);

    private final ClusterNode node;

    /** Whether each node's session was revoked when it was last active, until its reset. */
    private final Map<String, Boolean> revoked = new HashMap<>();

    LostClients(ClusterNode node) {
        this.node = node;
    }

    /** Takes note of each committed state. It does not block. */
    void stateChanged(ClusterState state) {
        state.sessions()
                .forEach(
                        (name, session) -> {
                            if (session.up()) {
                                revoked.put(name, session.revoked());
                            } else if (isLost(name) && session.terms().unguarded().isEmpty()) {
                                revoked.remove(name);
                                state.membership()
                                        .find(name)
                                        .ifPresent(
                                                lost ->
                                                        Thread.ofVirtual()
                                                                .start(() -> reset(lost, state)));
                            }
                        });
    }

    /** The clients on a node that has left in order may still be working. */
    private boolean isLost(String name) {
        Boolean wasRevoked = revoked.get(name);
        return wasRevoked != null
                && !name.equals(node.self())
                && (wasRevoked || node.excluded().containsKey(name));
    }

    private void reset(Member lost, ClusterState state) {
        try {
            Set<InetAddress> addresses = new HashSet<>();
            for (String address : lost.addresses()) {
                addresses.add(InetAddress.getByName(address));
            }
            addresses.removeIf(InetAddress::isLoopbackAddress);
            for (String name : SetStore.names(state)) {
                ReplicaSet set = new SetStore(node, name).set();
                if (!addresses.isEmpty() && set.primary().equals(node.self())) {
                    TcpSockets.abortOnPort(set.settings().port(), addresses::contains);
                }
            }
        } catch (IOException failed) {
            LOG.warn(
                    "cannot reset the database connections from {}: {}",
                    lost.name(),
                    failed.getMessage());
        }
    }
}
