package io.aplomb.monitoring.watch;

import io.aplomb.monitoring.model.ServiceName;
import java.util.Map;
import java.util.Set;

/**
 * Immutable monitoring state that survives reloads and restarts.
 *
 * @param disabledHosts hosts that are excluded from checks and alerts
 * @param disabledWatches groups whose services send no alerts
 */
public record MonitorState(
        Map<ServiceName, PersistentServiceState> services,
        Set<String> disabledHosts,
        Set<String> disabledWatches) {

    /** The state at the first start. */
    public static final MonitorState NONE = new MonitorState(Map.of(), Set.of(), Set.of());

    public MonitorState {
        services = Map.copyOf(services);
        disabledHosts = Set.copyOf(disabledHosts);
        disabledWatches = Set.copyOf(disabledWatches);
    }

    PersistentServiceState of(ServiceName name) {
        return services.getOrDefault(name, PersistentServiceState.EMPTY);
    }
}
