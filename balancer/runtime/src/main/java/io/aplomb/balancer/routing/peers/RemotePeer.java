package io.aplomb.balancer.routing.peers;

import io.aplomb.balancer.model.PeersSection.Peer;
import io.aplomb.balancer.routing.peers.HelloMessage.Status;
import io.aplomb.balancer.routing.peers.PeerStatus.Counts;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** State that a section keeps for one remote peer. Confined to the peers event loop. */
final class RemotePeer {

    final Peer peer;
    final PeerTimers timers;
    final List<TableLink> tables;
    @Nullable PeerConnection connection;
    @Nullable Status lastStatus;
    long lastHandshakeMs;
    Counts counts = Counts.NONE;

    /** Lowered if the peer does not support the latest version. */
    int minorVersion = HelloMessage.MINOR_VERSION;

    RemotePeer(Peer peer, List<TableLink> tables, long nowMs) {
        this.peer = peer;
        this.timers = new PeerTimers(nowMs);
        this.tables = List.copyOf(tables);
    }

    PeerStatus status(long nowMs) {
        return new PeerStatus(
                peer.name(),
                timers.isConnected(),
                peer.endpoint().text(),
                lastStatus,
                lastHandshakeMs,
                timers.reconnectInMs(nowMs),
                timers.heartbeatInMs(nowMs),
                counts,
                tables.stream().map(TableLink::status).toList());
    }
}
