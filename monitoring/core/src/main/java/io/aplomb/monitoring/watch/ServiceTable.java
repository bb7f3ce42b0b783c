package io.aplomb.monitoring.watch;

import io.aplomb.monitoring.model.Dependency;
import io.aplomb.monitoring.model.MonitorConfig;
import io.aplomb.monitoring.model.Service.Dependencies;
import io.aplomb.monitoring.model.ServiceName;
import io.aplomb.monitoring.watch.AlertRules.MonitorEvent;
import io.aplomb.monitoring.watch.PersistentServiceState.Status;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Current state of all services, and the queue of effects that have not yet been returned. Not
 * thread-safe.
 */
final class ServiceTable {

    final MonitorConfig config;
    final DisabledItems disabledItems;
    final Map<ServiceName, ServiceState> services = new LinkedHashMap<>();
    private final List<Effect> effects = new ArrayList<>();

    ServiceTable(MonitorConfig config, MonitorState memory) {
        this.config = config;
        this.disabledItems = new DisabledItems(config, memory);
    }

    void add(Effect effect) {
        effects.add(effect);
    }

    /** Returns and clears the queued effects. */
    List<Effect> drainEffects() {
        List<Effect> all = List.copyOf(effects);
        effects.clear();
        return all;
    }

    /**
     * Returns whether a dependency of the service is satisfied, or true if it has none.
     *
     * @param kind selects the kind of dependency, which is evaluated transitively
     */
    boolean dependenciesHold(
            ServiceState state, Function<Dependencies, Optional<Dependency>> kind, Now now) {
        return kind.apply(state.service.dependencies())
                .map(each -> each.holds(needed -> isHealthy(needed, kind, now)))
                .orElse(true);
    }

    private boolean isHealthy(
            ServiceName name, Function<Dependencies, Optional<Dependency>> kind, Now now) {
        ServiceState state = services.get(name);
        return state != null
                && state.status != Status.FAIL
                && now.ms() - state.recoveredMs >= state.service.dependencies().memoryMs()
                && dependenciesHold(state, kind, now);
    }

    /** Returns the hosts of the service's group that should be checked now. */
    List<String> hostsToCheck(ServiceState state) {
        List<String> hosts = new ArrayList<>(disabledItems.hosts(state.service.name().group()));
        hosts.removeAll(state.service.excludedHosts());
        state.service.dependencies().hosts().stream()
                .flatMap(Dependency::services)
                .map(services::get)
                .filter(needed -> needed != null && needed.status == Status.FAIL)
                .forEach(needed -> hosts.removeAll(FailingHosts.named(needed.summary, hosts)));
        return hosts;
    }

    AlertRules rules(ServiceState state, Now now) {
        return new AlertRules(state, disabledItems.hosts(state.service.name().group()), now);
    }

    /** Queues the alerts that are due, unless monitoring is stopped or the service is disabled. */
    void alert(ServiceState state, MonitorEvent event, Now now) {
        if (disabledItems.isRunning() && !disabledItems.isDisabled(state)) {
            rules(state, now).dueAlerts(event).forEach(this::add);
        }
    }

    void redistribute(ServiceState state, MonitorEvent event, Now now) {
        state.service
                .redistribute()
                .filter(_ -> disabledItems.isRunning())
                .ifPresent(alert -> add(rules(state, now).call(alert, event)));
    }

    /**
     * Records a measured state. A disabled service counts as planned maintenance, whatever its
     * actual state.
     */
    void recordState(ServiceState state, AvailabilityState presence) {
        AvailabilityState counted =
                disabledItems.isDisabled(state) ? AvailabilityState.PLANNED : presence;
        if (state.presence != counted) {
            state.presence = counted;
            String summary = state.summary == null ? "" : state.summary;
            add(new Effect.Measured(state.service.name(), counted, summary));
        }
    }
}
