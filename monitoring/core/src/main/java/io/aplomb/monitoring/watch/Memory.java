package io.aplomb.monitoring.watch;

import io.aplomb.monitoring.model.ServiceName;
import java.util.Map;
import java.util.Set;

/**
 * What the monitoring knows across reloads and restarts.
 *
 * @param disabledHosts that nobody asks and nobody hears of
 * @param disabledWatches groups whose services alert nobody
 */
public record Memory(
        Map<ServiceName, Remembered> services,
        Set<String> disabledHosts,
        Set<String> disabledWatches) {

    /** Of a first start. */
    public static final Memory NONE = new Memory(Map.of(), Set.of(), Set.of());

    /** Keeps copies. */
    public Memory {
        services = Map.copyOf(services);
        disabledHosts = Set.copyOf(disabledHosts);
        disabledWatches = Set.copyOf(disabledWatches);
    }

    Remembered of(ServiceName name) {
        return services.getOrDefault(name, Remembered.NOTHING);
    }
}
