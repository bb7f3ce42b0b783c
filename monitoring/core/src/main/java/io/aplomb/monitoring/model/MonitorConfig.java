package io.aplomb.monitoring.model;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Immutable model of a complete mon.cf.
 *
 * @param groups hosts by group name, in file order
 * @param services in file order
 */
public record MonitorConfig(
        MonitorSettings settings, Map<String, List<String>> groups, List<Service> services) {

    public MonitorConfig {
        Map<String, List<String>> copy = new LinkedHashMap<>();
        groups.forEach((name, hosts) -> copy.put(name, List.copyOf(hosts)));
        groups = Collections.unmodifiableMap(copy);
        services = List.copyOf(services);
    }

    /** Returns the hosts of a group, or an empty list if the group does not exist. */
    public List<String> hosts(String group) {
        return groups.getOrDefault(group, List.of());
    }

    /** Returns the named service, if it exists. */
    public Optional<Service> service(ServiceName name) {
        return services.stream().filter(each -> each.name().equals(name)).findFirst();
    }
}
