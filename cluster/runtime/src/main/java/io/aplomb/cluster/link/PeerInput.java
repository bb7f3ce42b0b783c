package io.aplomb.cluster.link;

/** An event on the links to one node. */
sealed interface PeerInput {

    /**
     * A connection is established and both ends are identified.
     *
     * @param incarnation a random ID of the peer's process
     * @param session how often that process has declared this node down
     */
    record Connected(int link, long incarnation, long session) implements PeerInput {}

    /**
     * A keepalive was received.
     *
     * @param ready whether the peer is willing to consider this node up
     * @param confirmedNs the send time of our latest keepalive that the peer has received
     */
    record KeepaliveReceived(int link, boolean ready, long confirmedNs) implements PeerInput {}

    /** A message chunk was received, which implies that the peer considers this node up. */
    record DataReceived(int link) implements PeerInput {}

    /** A connection was closed remotely. */
    record Closed(int link) implements PeerInput {}

    /** A connection is unusable because the received data violates the protocol. */
    record Garbled(int link) implements PeerInput {}

    /** A connection attempt was refused, so no process is listening. */
    record Refused(int link) implements PeerInput {}

    /** The peer reports that it receives nothing from this node on the link. */
    record Unheard(int link) implements PeerInput {}

    /** The peer is leaving. */
    record Goodbye() implements PeerInput {}

    /** A network is no longer configured. */
    record Withdrawn(int link) implements PeerInput {}

    /** This node was stalled for the given time and could not receive anything. */
    record Stalled(long byNs) implements PeerInput {}

    /** Time has passed. */
    record Tick() implements PeerInput {}
}
