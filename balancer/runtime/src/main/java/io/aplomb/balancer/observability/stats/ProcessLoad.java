package io.aplomb.balancer.observability.stats;

import io.aplomb.balancer.state.Gauge;
import io.aplomb.balancer.state.RateLimit;
import io.aplomb.balancer.transport.Pipes;

/** Current process-wide load and its limits. Thread-safe. */
public interface ProcessLoad {

    /** Returns the limit on concurrent connections, or 0 for none. */
    int maxConnections();

    /** Returns the gauge of open TLS connections, both from clients and to servers. */
    Gauge tlsConnections();

    /** Returns the limit on TLS connections, or 0 for none. */
    int maxTlsConnections();

    /** Returns the rate of accepted connections, which is counted only while a limit is set. */
    RateLimit connectionRate();

    /** Returns the rate of new sessions, which is counted only while a limit is set. */
    RateLimit sessionRate();

    /** Returns the rate of accepted TLS connections. */
    RateLimit tlsRate();

    /** Returns the pipes used for splicing. */
    Pipes pipes();
}
