package io.aplomb.balancer.observability.stats;

import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.balancer.upstream.health.HealthEffect;
import io.aplomb.balancer.upstream.health.ServerHealth;
import java.util.List;
import java.util.function.Function;

/**
 * What an administrator's wish about a server goes through, so that it is logged and takes effect.
 * Any thread.
 */
public interface ServerControl {

    /** Lets something happen to a server's health; returns whether anything changed. */
    boolean change(ServerRuntime server, Function<ServerHealth, List<HealthEffect>> event);

    /** Ends the sessions now on a server. */
    void shutdownSessions(ServerRuntime server);

    /** The monotonic time that {@link ServerHealth} is told, in milliseconds. */
    long nowMs();
}
