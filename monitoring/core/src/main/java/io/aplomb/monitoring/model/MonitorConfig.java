package io.aplomb.monitoring.model;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A whole mon.cf.
 *
 * @param groups hosts by the name of their group, in the order of the file
 * @param services in the order of the file
 */
public record MonitorConfig(
        MonitorSettings settings, Map<String, List<String>> groups, List<Service> services) {

    /** Keeps copies. */
    public MonitorConfig {
        Map<String, List<String>> copy = new LinkedHashMap<>();
        groups.forEach((name, hosts) -> copy.put(name, List.copyOf(hosts)));
        groups = Collections.unmodifiableMap(copy);
        services = List.copyOf(services);
    }

    /** The hosts of a group; none where there is no such group. */
    public List<String> hosts(String group) {
        return groups.getOrDefault(group, List.of());
    }

    /** A service by its name. */
    public Optional<Service> service(ServiceName name) {
        return services.stream().filter(each -> each.name().equals(name)).findFirst();
    }
}
