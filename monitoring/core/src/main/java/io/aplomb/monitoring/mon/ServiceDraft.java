package io.aplomb.monitoring.mon;

import io.aplomb.base.SourcePosition;
import io.aplomb.base.config.InvalidLineException;
import io.aplomb.monitoring.model.AlertPeriod;
import io.aplomb.monitoring.model.Dependency;
import io.aplomb.monitoring.model.Service;
import io.aplomb.monitoring.model.Service.Dependencies;
import io.aplomb.monitoring.model.Service.Invocation;
import io.aplomb.monitoring.model.Service.Objective;
import io.aplomb.monitoring.model.Service.Schedule;
import io.aplomb.monitoring.model.ServiceName;
import io.aplomb.monitoring.model.TimePeriod;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Mutable service under construction. */
final class ServiceDraft {

    private final ServiceName name;
    private final SourcePosition position;
    private final Map<String, String> environment = new LinkedHashMap<>();
    private final Set<String> excludedHosts = new LinkedHashSet<>();
    private final List<PeriodDraft> periods = new ArrayList<>();
    private final ObjectiveReader objective = new ObjectiveReader();
    private String description = "";
    private @Nullable Invocation monitor;
    private @Nullable Invocation redistribute;
    private long intervalMs;
    private long failureIntervalMs;
    private long skewMs;
    private long trapTimeoutMs;
    private long trapDurationMs;
    private boolean allowEmptyGroup;
    private boolean unackSummary;
    private TimePeriod excluded = TimePeriod.NEVER;
    private String dependencyBehaviour;
    private long memoryMs;
    private @Nullable Dependency depend;
    private @Nullable Dependency alertDepend;
    private @Nullable Dependency monitorDepend;
    private @Nullable Dependency hostDepend;

    /**
     * Creates a draft.
     *
     * @param defaults the defaults set by global variables
     */
    ServiceDraft(ServiceName name, SourcePosition position, Defaults defaults) {
        this.name = name;
        this.position = position;
        this.dependencyBehaviour = defaults.dependencyBehaviour();
        this.memoryMs = defaults.memoryMs();
        this.unackSummary = defaults.unackSummary();
    }

    /** Global defaults for services. */
    record Defaults(String dependencyBehaviour, long memoryMs, boolean unackSummary) {}

    ServiceName name() {
        return name;
    }

    /** Applies a {@code NAME=value} line. */
    void environment(String variable, String value, Entry entry) throws InvalidLineException {
        environment.put(variable, value);
        objective.apply(variable, value, entry);
    }

    /** Applies a directive that precedes the periods. */
    void apply(Entry entry) throws InvalidLineException {
        switch (entry.name()) {
            case "interval" -> intervalMs = entry.timeMs();
            case "failure_interval" -> failureIntervalMs = entry.timeMs();
            case "traptimeout" -> trapTimeoutMs = entry.timeMs();
            case "trapduration" -> trapDurationMs = entry.timeMs();
            case "randskew" -> skewMs = entry.timeMs();
            case "monitor" -> monitor = entry.invocation();
            case "redistribute" -> redistribute = entry.invocation();
            case "allow_empty_group" -> allowEmptyGroup = true;
            case "description" -> description = entry.value().strip();
            case "unack_summary" -> unackSummary = entry.flag();
            case "exclude_hosts" -> entry.tokens().forEach(host -> excludedHosts.add(host.text()));
            case "exclude_period" ->
                    excluded = TimePeriodReader.read(entry.line(), entry.valueAt());
            case "dep_behavior" -> dependencyBehaviour = behaviour(entry);
            case "dep_memory" -> memoryMs = entry.timeMs();
            case "depend" -> depend = dependency(entry);
            case "alertdepend" -> alertDepend = dependency(entry);
            case "monitordepend" -> monitorDepend = dependency(entry);
            case "hostdepend" -> hostDepend = dependency(entry);
            default -> throw new IllegalStateException("not handled: " + entry.name());
        }
    }

    /** Parses {@code dep_behavior}: {@code a}, {@code m} or {@code hm}. */
    static String behaviour(Entry entry) throws InvalidLineException {
        String value = entry.value().strip();
        if (!value.equals("a") && !value.equals("m") && !value.equals("hm")) {
            throw entry.refusal(
                    "dep_behavior: '%s' is not known".formatted(value),
                    "a suppresses alerts, m suppresses the monitor, hm excludes failing hosts");
        }
        return value;
    }

    private Dependency dependency(Entry entry) throws InvalidLineException {
        return DependencyReader.read(entry.line(), entry.valueAt(), name.group());
    }

    /** Starts a period. Returns false if its label is already in use. */
    boolean beginPeriod(PeriodDraft period) {
        boolean taken = periods.stream().anyMatch(each -> each.label().equals(period.label()));
        periods.add(period);
        return !taken;
    }

    /** Returns the period to which directives currently apply. */
    Optional<PeriodDraft> period() {
        return periods.isEmpty() ? Optional.empty() : Optional.of(periods.getLast());
    }

    boolean hasMonitor() {
        return monitor != null;
    }

    long intervalMs() {
        return intervalMs;
    }

    private Dependencies dependencies() {
        return new Dependencies(
                dependency("a", alertDepend),
                dependency("m", monitorDepend),
                dependency("hm", hostDepend),
                memoryMs);
    }

    /**
     * Returns the plain {@code depend} if it has this behaviour, otherwise the specific dependency.
     */
    private Optional<Dependency> dependency(String behaviour, @Nullable Dependency own) {
        return Optional.ofNullable(
                depend != null && dependencyBehaviour.equals(behaviour) ? depend : own);
    }

    Service service() {
        List<AlertPeriod> all = periods.stream().map(PeriodDraft::period).toList();
        return new Service(
                name,
                position,
                description,
                environment,
                Optional.ofNullable(monitor),
                new Schedule(intervalMs, failureIntervalMs, skewMs, trapTimeoutMs, trapDurationMs),
                excludedHosts,
                allowEmptyGroup,
                excluded,
                dependencies(),
                unackSummary,
                Optional.ofNullable(redistribute),
                all,
                objective(monitor));
    }

    private Objective objective(@Nullable Invocation monitor) {
        return objective.objective(monitor == null ? "" : monitor.program());
    }
}
