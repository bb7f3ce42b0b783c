package io.aplomb.balancer.observability.stats;

import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.balancer.upstream.health.HealthEffect;
import io.aplomb.balancer.upstream.health.ServerHealth;
import java.util.List;
import java.util.function.Function;

/**
 * Entry point for administrative changes to servers, which logs them and applies their effects.
 * Thread-safe.
 */
public interface ServerControl {

    /** Applies an event to a server's health and returns whether anything changed. */
    boolean change(ServerRuntime server, Function<ServerHealth, List<HealthEffect>> event);

    /** Closes the server's current sessions. */
    void shutdownSessions(ServerRuntime server);

    /** Returns the monotonic time in milliseconds, as passed to {@link ServerHealth}. */
    long nowMs();
}
