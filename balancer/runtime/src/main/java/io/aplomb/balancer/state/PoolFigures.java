package io.aplomb.balancer.state;

/** What one loop's pool of connections to a server tells. Any thread; it may be a moment old. */
public interface PoolFigures {

    /** Connections that wait for a request. */
    int idle();

    /** Those of them that have been reused before, which HAProxy calls safe. */
    int proven();

    /** Most that were in use at a time since the last purge. */
    int peak();

    /** How many are thought to be needed. */
    int needed();
}
