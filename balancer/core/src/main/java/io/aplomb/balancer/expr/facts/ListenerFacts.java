package io.aplomb.balancer.expr.facts;

import org.jspecify.annotations.Nullable;

/** Properties of the listening socket that accepted the client. */
public interface ListenerFacts {

    /** Returns the numeric ID (bind option {@code id}). */
    int id();

    /** Returns the name (bind option {@code name}), or null if there is none. */
    @Nullable String name();

    /** Returns whether the listener uses TLS. */
    boolean overTls();

    /** Returns the number of established connections. */
    long connections();
}
