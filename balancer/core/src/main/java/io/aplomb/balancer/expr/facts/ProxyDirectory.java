package io.aplomb.balancer.expr.facts;

import org.jspecify.annotations.Nullable;

/** Lookup of proxies and servers by name. */
public interface ProxyDirectory {

    /** Returns the frontend with this name, or null. */
    @Nullable ProxyFacts frontend(String name);

    /** Returns the backend with this name, or null. */
    @Nullable ProxyFacts backend(String name);

    /** Returns the named server of the named backend, or null. */
    @Nullable ServerFacts server(String backend, String server);
}
