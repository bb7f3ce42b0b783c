package io.aplomb.monitoring.watch;

import io.aplomb.monitoring.model.ServiceName;
import java.util.Map;
import java.util.Set;

/** Immutable monitoring state that survives reloads and restarts. @param disabledHosts hosts that are excluded from checks and alerts @param disabledWatches groups whose services send no alerts */
public record Memory(
        Map<ServiceName, Remembered> services,
        Set<String> disabledHosts,
        Set<String> disabledWatches) {

    /** The state at the first start. */
    public static final Memory NONE = new Memory(Map.of(), Set.of(), Set.of());

    public Memory {
        services = Map.copyOf(services);
        disabledHosts = Set.copyOf(disabledHosts);
        disabledWatches = Set.copyOf(disabledWatches);
    }

    Remembered of(ServiceName name) {
        return services.getOrDefault(name, Remembered.NOTHING);
    }
}
