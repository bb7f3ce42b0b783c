package io.aplomb.balancer.routing.peers;

import io.aplomb.balancer.model.PeersSection.Peer;
import io.aplomb.balancer.routing.peers.Greeting.Status;
import io.aplomb.balancer.routing.peers.PeerStatus.Counts;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** State that a section keeps for one remote peer. Confined to the peers event loop. */
final class Remote {

    final Peer peer;
    final Contact contact;
    final List<TableLink> tables;
    @Nullable PeerConnection connection;
    @Nullable Status lastStatus;
    long greetedMs;
    Counts counts = Counts.NONE;

    /** Lowered if the peer does not support the latest version. */
    int minorVersion = Greeting.MINOR_VERSION;

    Remote(Peer peer, List<TableLink> tables, long nowMs) {
        this.peer = peer;
        this.contact = new Contact(nowMs);
        this.tables = List.copyOf(tables);
    }

    PeerStatus status(long nowMs) {
        return new PeerStatus(
                peer.name(),
                contact.isTogether(),
                peer.endpoint().text(),
                lastStatus,
                greetedMs,
                contact.callsInMs(nowMs),
                contact.beatsInMs(nowMs),
                counts,
                tables.stream().map(TableLink::status).toList());
    }
}
