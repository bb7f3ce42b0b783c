package io.aplomb.balancer.engine;

import io.aplomb.balancer.expr.facts.UserLists;
import io.aplomb.balancer.listener.SessionServices;
import io.aplomb.balancer.model.ProxyConfig;
import io.aplomb.balancer.routing.stream.TrackingTable;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.RunningProxies;
import io.aplomb.balancer.transport.Transport;
import io.aplomb.base.Clock;
import org.jspecify.annotations.Nullable;

/**
 * How an engine runs, beside its configuration.
 *
 * @param loops event loops, 0 for {@code nbthread} or else one per processor
 * @param services what sessions report to
 * @param surroundings stick tables and user lists
 */
public record EngineOptions(
        int loops,
        Transport transport,
        Clock clock,
        SessionServices services,
        Surroundings surroundings) {

    /** What rules can look up that is kept elsewhere. Called on event loops. */
    public interface Surroundings {
        /** The stick table of that name in that configuration, or null. */
        @Nullable TrackingTable table(RunningProxies proxies, String name);

        /** The user lists of a configuration. */
        UserLists userLists(ProxyConfig config);

        /** Takes a line of the {@code debug} converter, without waiting. */
        default void debug(String sink, String line) {}

        /** Writes a line of the level alert to a backend's log. */
        default void alert(BackendRuntime backend, String line) {}
    }
}
