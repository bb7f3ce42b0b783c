package io.aplomb.balancer.state;

/**
 * Metrics of one loop's connection pool for a server. Readable from any thread, but possibly
 * slightly stale.
 */
public interface PoolMetrics {

    /** Returns the number of idle connections. */
    int idle();

    /**
     * Returns the number of idle connections that have been reused before, which HAProxy calls
     * safe.
     */
    int proven();

    /** Returns the peak number of connections in use since the last purge. */
    int peak();

    /** Returns the estimated number of connections needed. */
    int needed();
}
