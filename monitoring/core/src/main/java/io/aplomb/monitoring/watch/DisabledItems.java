package io.aplomb.monitoring.watch;

import io.aplomb.monitoring.model.MonitorConfig;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Hosts and groups that operators have disabled, and the global running flag. */
final class DisabledItems {

    private final MonitorConfig config;
    private final Set<String> hosts;
    private final Set<String> watches;
    private boolean running = true;

    DisabledItems(MonitorConfig config, MonitorState saved) {
        this.config = config;
        this.hosts = new TreeSet<>(saved.disabledHosts());
        this.watches = new TreeSet<>(saved.disabledWatches());
        this.hosts.retainAll(config.groups().values().stream().flatMap(List::stream).toList());
        this.watches.retainAll(config.groups().keySet());
    }

    Set<String> hosts() {
        return hosts;
    }

    Set<String> watches() {
        return watches;
    }

    boolean isRunning() {
        return running;
    }

    void run(boolean wanted) {
        running = wanted;
    }

    boolean isDisabled(ServiceState state) {
        return state.disabled || watches.contains(state.service.name().group());
    }

    /** Returns the enabled hosts of a group. */
    List<String> hosts(String group) {
        return config.hosts(group).stream().filter(host -> !hosts.contains(host)).toList();
    }

    /** Enables or disables a group, and returns whether it exists. */
    boolean enableWatch(String group, boolean enabled) {
        boolean known =
                config.services().stream().anyMatch(each -> each.name().group().equals(group));
        if (enabled) {
            watches.remove(group);
        } else if (known) {
            watches.add(group);
        }
        return known;
    }

    /**
     * Enables or disables a host, along with any group that contains only this host. Returns
     * whether the host exists.
     */
    boolean enableHost(String host, boolean enabled) {
        boolean known = false;
        for (String group : config.groups().keySet()) {
            List<String> members = config.hosts(group);
            known |= members.contains(host);
            if (members.equals(List.of(host))) {
                enableWatch(group, enabled);
            }
        }
        if (enabled) {
            hosts.remove(host);
        } else if (known) {
            hosts.add(host);
        }
        return known;
    }
}
