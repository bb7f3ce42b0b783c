package io.aplomb.balancer.expr.facts;

import io.aplomb.base.net.IpAddress;
import org.jspecify.annotations.Nullable;

/** Properties of a backend server. */
public interface ServerFacts {

    String name();

    /** Returns the numeric id. */
    int id();

    /** Returns whether the server is up or has no health check. */
    boolean isUp();

    /** Returns the current number of connections. */
    long connections();

    /** Returns the number of free connections, or -1 if there is no limit. */
    long freeConnections();

    /** Returns the number of streams in the server's queue. */
    long queued();

    /** Returns the number of new sessions in the last second. */
    long sessionRate();

    /** Returns the weight set by the operator (0 to 256). */
    int userWeight();

    /** Returns the effective weight, with slow start applied. */
    int shownWeight();

    /** Returns the weight in the configuration file. */
    int initialWeight();

    /** Returns the IP address, or null if the server has another kind of address. */
    @Nullable IpAddress address();

    int port();
}
