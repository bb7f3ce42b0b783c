package io.aplomb.monitoring.watch;

import io.aplomb.monitoring.model.Dependency;
import io.aplomb.monitoring.model.MonitorConfig;
import io.aplomb.monitoring.model.Service.Needs;
import io.aplomb.monitoring.model.ServiceName;
import io.aplomb.monitoring.watch.AlertRules.Occurrence;
import io.aplomb.monitoring.watch.Remembered.Status;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Current state of all services, and the queue of effects that have not yet been returned. Not thread-safe. */
final class Board {

    final MonitorConfig config;
    final Switches switches;
    final Map<ServiceName, Live> services = new LinkedHashMap<>();
    private final List<Effect> effects = new ArrayList<>();

    Board(MonitorConfig config, Memory memory) {
        this.config = config;
        this.switches = new Switches(config, memory);
    }

    void add(Effect effect) {
        effects.add(effect);
    }

    /** Returns and clears the queued effects. */
    List<Effect> taken() {
        List<Effect> all = List.copyOf(effects);
        effects.clear();
        return all;
    }

    /** Returns whether a dependency of the service is satisfied, or true if it has none. @param sort selects the kind of dependency, which is evaluated transitively */
    boolean holds(Live live, Function<Needs, Optional<Dependency>> sort, Now now) {
        return sort.apply(live.service.needs())
                .map(each -> each.holds(needed -> isWell(needed, sort, now)))
                .orElse(true);
    }

    private boolean isWell(ServiceName name, Function<Needs, Optional<Dependency>> sort, Now now) {
        Live live = services.get(name);
        return live != null
                && live.status != Status.FAIL
                && now.ms() - live.wellAgainMs >= live.service.needs().memoryMs()
                && holds(live, sort, now);
    }

    /** Returns the hosts of the service's group that should be checked now. */
    List<String> askedHosts(Live live) {
        List<String> hosts = new ArrayList<>(switches.hosts(live.service.name().group()));
        hosts.removeAll(live.service.excludedHosts());
        live.service.needs().hosts().stream()
                .flatMap(Dependency::services)
                .map(services::get)
                .filter(needed -> needed != null && needed.status == Status.FAIL)
                .forEach(needed -> hosts.removeAll(Hosts.named(needed.summary, hosts)));
        return hosts;
    }

    AlertRules rules(Live live, Now now) {
        return new AlertRules(live, switches.hosts(live.service.name().group()), now);
    }

    /** Queues the alerts that are due, unless monitoring is stopped or the service is disabled. */
    void tell(Live live, Occurrence what, Now now) {
        if (switches.isRunning() && !switches.isDisabled(live)) {
            rules(live, now).tell(what).forEach(this::add);
        }
    }

    void redistribute(Live live, Occurrence what, Now now) {
        live.service
                .redistribute()
                .filter(_ -> switches.isRunning())
                .ifPresent(alert -> add(rules(live, now).call(alert, what)));
    }

    /** Records a measured state. A disabled service counts as planned maintenance, whatever its actual state. */
    void measured(Live live, Presence presence) {
        Presence counted = switches.isDisabled(live) ? Presence.PLANNED : presence;
        if (live.presence != counted) {
            live.presence = counted;
            String summary = live.summary == null ? "" : live.summary;
            add(new Effect.Measured(live.service.name(), counted, summary));
        }
    }
}
