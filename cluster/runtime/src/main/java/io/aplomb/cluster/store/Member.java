package io.aplomb.cluster.store;

/**
 * A node that keeps a replica of the state. Immutable.
 *
 * @param host the address or name at which other nodes reach its store
 * @param priority {@link #ORDINARY} or {@link #WITNESS}
 */
public record Member(MemberId id, String host, int port, int priority) {
    /**
     * Priority of a node that votes and may lead. All such nodes are equal, so a leader is never
     * replaced because of priority.
     */
    public static final int ORDINARY = 1;

    /**
     * Priority of a node that votes, but leads only briefly when no other node has all committed
     * entries.
     */
    public static final int WITNESS = 0;

    public Member {
        if (port < 1 || port > 65_535) {
            throw new IllegalArgumentException("invalid port: " + port);
        }
        if (priority != ORDINARY && priority != WITNESS) {
            throw new IllegalArgumentException("invalid priority: " + priority);
        }
    }

    public Member(MemberId id, String host, int port) {
        this(id, host, port, ORDINARY);
    }

    public String name() {
        return id.name();
    }

    public boolean isWitness() {
        return priority == WITNESS;
    }
}
