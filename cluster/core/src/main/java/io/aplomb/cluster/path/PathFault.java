package io.aplomb.cluster.path;

/**
 * The fault between a node and one of its peers. Immutable.
 *
 * @param peer the node at the other end
 */
public record PathFault(Kind kind, String peer) {
    /** The kinds of fault, from the most to the least severe. */
    public enum Kind {
        NO_PACKETS,
        NO_LARGE_PACKETS,
        PACKET_LOSS,
        PORT
    }

    /** Returns a clause for an administrator, in which "it" is the node. */
    public String text() {
        return switch (kind) {
            case NO_PACKETS -> "the network between it and %s is cut".formatted(peer);
            case NO_LARGE_PACKETS ->
                    "large packets are lost between it and %s, as with a wrong MTU".formatted(peer);
            case PACKET_LOSS -> "many packets are lost between it and " + peer;
            case PORT -> "the database port is blocked between it and " + peer;
        };
    }
}
