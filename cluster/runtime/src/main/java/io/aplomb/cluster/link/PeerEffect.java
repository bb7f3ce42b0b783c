package io.aplomb.cluster.link;

/** An output of the failure detector for one node. */
sealed interface PeerEffect {

    /** The node is up. */
    record Up() implements PeerEffect {}

    /** The node is down. Messages queued for it and partly received messages are discarded. */
    record Down(DownCause cause, long silentNs) implements PeerEffect {}

    /** A link has started working. */
    record LinkUp(int link) implements PeerEffect {}

    /** A link has failed. */
    record LinkDown(int link, LinkLoss reason) implements PeerEffect {}

    /** Notifies the peer that nothing is being received from it, and closes the connection. */
    record Drop(int link) implements PeerEffect {}

    /** Sends a keepalive immediately to announce that this node is ready. */
    record Ready() implements PeerEffect {}
}
