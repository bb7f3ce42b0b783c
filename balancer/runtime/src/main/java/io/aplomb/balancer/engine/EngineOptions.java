package io.aplomb.balancer.engine;

import io.aplomb.balancer.expr.facts.UserLists;
import io.aplomb.balancer.listener.SessionServices;
import io.aplomb.balancer.model.ProxyConfig;
import io.aplomb.balancer.routing.stream.NginxServices;
import io.aplomb.balancer.routing.stream.TrackingTable;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.RunningProxies;
import io.aplomb.balancer.transport.Transport;
import io.aplomb.base.Clock;
import org.jspecify.annotations.Nullable;

/**
 * Engine options that are not part of the configuration file.
 *
 * @param loops the number of event loops; 0 uses {@code nbthread}, or else one per processor
 * @param services the services that sessions report to
 * @param ruleResources the provider of stick tables and user lists
 */
public record EngineOptions(
        int loops,
        Transport transport,
        Clock clock,
        SessionServices services,
        RuleResources ruleResources) {

    /** Resources outside the engine that rules use. Called on event loops. */
    public interface RuleResources {
        /** Returns the named stick table of a configuration, or null. */
        @Nullable TrackingTable table(RunningProxies proxies, String name);

        /** Returns the user lists of a configuration. */
        UserLists userLists(ProxyConfig config);

        /** Returns the services for nginx configurations, or null if there are none. */
        default @Nullable NginxServices nginx() {
            return null;
        }

        /** Accepts a line from the {@code debug} converter. Must not block. */
        default void debug(String sink, String line) {}

        /** Writes a line at level alert to a backend's log. */
        default void alert(BackendRuntime backend, String line) {}
    }
}
