package io.aplomb.vip.lvs.pool;

/** Action that the caller must perform after an event, in the order returned. */
public sealed interface PoolEffect {

    /** The kernel's tables must be updated to match {@link VirtualServerState#pool}. */
    record PoolChanged() implements PoolEffect {}

    /** A real server went up, and its notify script must run. */
    record ServerUp(int server) implements PoolEffect {}

    /** A real server went down, and its notify script must run. */
    record ServerDown(int server) implements PoolEffect {}

    /**
     * The quorum was gained.
     *
     * @param weight total weight of the live real servers
     */
    record QuorumGained(long weight) implements PoolEffect {}

    /** The quorum was lost. */
    record QuorumLost(long weight) implements PoolEffect {}
}
