package io.aplomb.monitoring.incident;

import io.aplomb.api.event.Event;
import io.aplomb.api.event.EventKind;
import io.aplomb.api.event.EventKind.Significance;
import io.aplomb.api.event.Measurement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Groups events into incidents.
 *
 * <p>An event joins the incident whose condition it ends, however long that lasted. Otherwise it
 * joins the latest incident if that is still open, that is, if its last event is recent or
 * something is still in progress. A deliberate action starts a new incident, as does a new failure
 * after clients had recovered. A group with no failure, service move or replaced instance is not an
 * incident. Neither are the {@link StartupReports} of a returning machine.
 *
 * <p>Each load balancer and the cluster detect the failure of a server at their own intervals. The
 * later reports join the incident of the first.
 */
final class IncidentDetector {

    /**
     * Maximum gap between two events of one failover; allows for checks that run every two seconds.
     */
    private static final long MAX_GAP_NS = 5_000_000_000L;

    /** Minimum time of good service that separates two outages with distinct causes. */
    private static final long MIN_RECOVERY_NS = 1_000_000_000L;

    /** The default response timeout of probes. */
    private static final long PROBE_TIMEOUT_NS = 1_000_000_000L;

    /** Maximum gap while something is in progress, such as an operation or fencing. */
    private static final long IN_PROGRESS_TIMEOUT_NS = 60_000_000_000L;

    /** Maximum time between the parts of one action, such as killing all machines of a site. */
    private static final long SAME_ACTION_NS = 200_000_000L;

    /** Maximum time from an operator's announcement to the action. */
    private static final long ANNOUNCEMENT_TIMEOUT_NS = 600_000_000_000L;

    /** Kinds of event that start a condition which lasts until another event ends it. */
    private static final Set<EventKind> CONDITION_KINDS =
            Arrays.stream(EventKind.values())
                    .map(EventKind::ends)
                    .filter(Objects::nonNull)
                    .collect(Collectors.toUnmodifiableSet());

    /**
     * An ongoing condition.
     *
     * @param node the node that will report its end; empty if any cluster node can
     */
    private record Condition(EventKind kind, String subject, String node, String component) {
        static Condition of(EventKind kind, Event event) {
            boolean agreed = event.measurements().containsKey(Measurement.AGREED_MS);
            return new Condition(
                    kind, event.subject(), agreed ? "" : event.node(), event.component());
        }
    }

    private final List<Group> groups = new ArrayList<>();
    private final StartupReports startups = new StartupReports();

    /** The latest report of each server that is down, by the ID of the server's resource. */
    private final Map<String, Failure> failures = new HashMap<>();

    private record Failure(Group group, long ns) {}

    private IncidentDetector() {}

    /** One incident, with its events in chronological order. */
    record Incident(List<AlignedEvent> events, boolean ongoing) {}

    /** Returns the incidents in a chronologically ordered history, oldest first. */
    static List<Incident> of(List<AlignedEvent> history) {
        IncidentDetector detector = new IncidentDetector();
        history.forEach(detector::assign);
        return detector.groups.stream()
                .map(Group::incident)
                .filter(incident -> !incident.events().isEmpty())
                .toList();
    }

    private void assign(AlignedEvent next) {
        Event event = next.event();
        groups.forEach(group -> group.dropOrphanedConditions(event));
        if (startups.explains(next)) {
            return;
        }
        Group target = endedBy(event);
        if (target == null) {
            target = sameFailure(next);
        }
        if (target == null) {
            target = sameRelease(next);
        }
        if (target == null && !groups.isEmpty()) {
            Group latest = groups.getLast();
            boolean belongs =
                    event.kind().isAnnounced()
                            ? latest.interruptsPendingProbe(next) || latest.isSameAction(next)
                            : !latest.isOver(next.ns()) && !latest.isOverFor(next);
            target = belongs ? latest : null;
        }
        if (target == null) {
            target = new Group();
            groups.add(target);
        }
        target.add(next);
        trackFailures(next, target);
    }

    private void trackFailures(AlignedEvent next, Group group) {
        EventKind kind = next.event().kind();
        String resource = InstanceNames.resource(next.event().subject());
        if (kind == EventKind.SERVER_DOWN) {
            failures.put(resource, new Failure(group, next.ns()));
        } else if (kind == EventKind.SERVER_UP) {
            failures.remove(resource);
        } else if (kind.isAnnounced()) {
            failures.clear();
        }
    }

    /** Returns the group of a recent failure that the event reports again, or repairs. */
    private @Nullable Group sameFailure(AlignedEvent next) {
        Event event = next.event();
        Failure failure = failures.get(InstanceNames.resource(event.subject()));
        if (failure == null || next.ns() - failure.ns() > IN_PROGRESS_TIMEOUT_NS) {
            return null;
        }
        boolean same =
                switch (event.kind()) {
                    case RESOURCE_FAILED -> true;
                    // A load balancer without servers may be isolated from servers that are up.
                    case SERVER_FAILING, SERVER_DOWN -> !failure.group().lacksServers();
                    case OPERATION_BEGUN -> failure.group().hasFailed(event.subject());
                    default -> false;
                };
        return same ? failure.group() : null;
    }

    /** Returns the group of a release that goes on with its next instance. */
    private @Nullable Group sameRelease(AlignedEvent next) {
        if (next.event().kind() != EventKind.SERVER_SET_ASIDE) {
            return null;
        }
        String backend = InstanceNames.backend(next.event().subject());
        for (Group group : groups.reversed()) {
            if (next.ns() - group.latestNs > IN_PROGRESS_TIMEOUT_NS) {
                break;
            } else if (PlannedChanges.replacedBackends(group.events).contains(backend)
                    && PlannedChanges.isPlanned(group.events)) {
                // What follows joins the last group, so those in between become part of this one.
                List<Group> later = groups.subList(groups.indexOf(group) + 1, groups.size());
                later.forEach(each -> each.events.forEach(group::add));
                group.events.sort(Comparator.comparingLong(AlignedEvent::ns));
                later.clear();
                return group;
            } else if (!group.incident().events().isEmpty()) {
                break;
            }
        }
        return null;
    }

    private @Nullable Group endedBy(Event event) {
        Condition ended = ended(event);
        for (Group group : groups) {
            if (ended != null && group.openConditions.contains(ended)) {
                return group;
            }
        }
        return null;
    }

    private static @Nullable Condition ended(Event event) {
        EventKind kind = event.kind().ends();
        return kind == null ? null : Condition.of(kind, event);
    }

    /** Events that are close together in time; a candidate incident. */
    private static final class Group {
        private final List<AlignedEvent> events = new ArrayList<>();
        private final Set<Condition> openConditions = new HashSet<>();
        private long latestNs;
        private long recoveredNs;

        /** Whether an action has been announced but has had no effect yet. */
        private boolean announced;

        void add(AlignedEvent next) {
            Event event = next.event();
            if (events.isEmpty() || !event.kind().isCount()) {
                latestNs = next.ns();
            }
            if (event.kind().significance() != Significance.ORDINARY) {
                announced = event.kind().isAnnounced();
            }
            events.add(next);
            openConditions.remove(ended(event));
            if (event.kind() == EventKind.ANSWERS_BACK) {
                recoveredNs = next.ns();
            }
            if (CONDITION_KINDS.contains(event.kind())) {
                openConditions.add(Condition.of(event.kind(), event));
            }
        }

        /**
         * Drops the conditions of a process or probe that restarted or stopped, since it will never
         * report their end.
         */
        void dropOrphanedConditions(Event event) {
            boolean process = event.kind() == EventKind.PROCESS_STARTED;
            boolean probe =
                    event.kind() == EventKind.PROBE_STARTED
                            || event.kind() == EventKind.PROBE_STOPPED;
            if (process || probe) {
                openConditions.removeIf(each ->
                        each.node().equals(event.node())
                                && each.component().equals(event.component())
                                && (process || each.subject().equals(event.subject())));
            }
        }

        boolean isSameAction(AlignedEvent action) {
            AlignedEvent first = events.getFirst();
            return first.event().kind() == EventKind.ACT
                    && action.event().kind() == EventKind.ACT
                    && action.ns() - first.ns() < SAME_ACTION_NS;
        }

        boolean lacksServers() {
            return openConditions.stream().anyMatch(each -> each.kind() == EventKind.NO_SERVER);
        }

        boolean hasFailed(String resource) {
            return events.stream()
                    .map(AlignedEvent::event)
                    .anyMatch(each ->
                            each.kind() == EventKind.RESOURCE_FAILED
                                    && each.subject().equals(resource));
        }

        /** Returns whether clients had recovered and the event starts a new failure. */
        boolean isOverFor(AlignedEvent next) {
            EventKind kind = next.event().kind();
            boolean newFailure =
                    kind == EventKind.ANSWERS_STOPPED
                            || kind == EventKind.PROCESS_STOPPED
                            || kind == EventKind.SERVER_FAILING;
            return newFailure
                    && !isInProgress()
                    && recoveredNs > 0
                    && next.ns() - recoveredNs > MIN_RECOVERY_NS;
        }

        /**
         * Returns whether the action explains an outage that seems to precede it. An outage counts
         * from the start of the first failed request, which may already have been in flight when
         * the action made it fail.
         */
        boolean interruptsPendingProbe(AlignedEvent action) {
            return events.stream()
                    .filter(each -> each.event().kind().significance() != Significance.ORDINARY)
                    .findFirst()
                    .filter(first -> first.event().kind() == EventKind.ANSWERS_STOPPED)
                    .filter(first ->
                            recoveredNs == 0 && action.ns() - first.ns() < PROBE_TIMEOUT_NS)
                    .isPresent();
        }

        /**
         * Returns whether a condition is still open. Ignores a backend without servers once clients
         * have recovered: that load balancer is isolated, which can last indefinitely.
         */
        private boolean isInProgress() {
            return openConditions.stream()
                    .anyMatch(each -> each.kind() != EventKind.NO_SERVER || recoveredNs == 0);
        }

        boolean isOver(long ns) {
            if (announced) {
                return ns - latestNs > ANNOUNCEMENT_TIMEOUT_NS;
            }
            return ns - latestNs > (isInProgress() ? IN_PROGRESS_TIMEOUT_NS : MAX_GAP_NS);
        }

        /**
         * Returns the incident without the ordinary events that precede it; it has no events if
         * this group is not an incident.
         */
        Incident incident() {
            boolean significant =
                    !PlannedChanges.replacedBackends(events).isEmpty()
                            || events.stream()
                                    .anyMatch(each ->
                                            each.event()
                                                            .kind()
                                                            .significance()
                                                            .compareTo(Significance.MOVE)
                                                    >= 0);
            int first = 0;
            while (first < events.size()
                    && events.get(first).event().kind().significance() == Significance.ORDINARY) {
                first++;
            }
            return new Incident(
                    significant ? List.copyOf(events.subList(first, events.size())) : List.of(),
                    ongoing());
        }

        /**
         * Returns whether the outage continues. Prefers client measurements to the view of a
         * possibly isolated load balancer.
         */
        private boolean ongoing() {
            boolean measured =
                    events.stream()
                            .anyMatch(each -> each.event().kind() == EventKind.ANSWERS_STOPPED);
            EventKind outage = measured ? EventKind.ANSWERS_STOPPED : EventKind.NO_SERVER;
            return openConditions.stream().anyMatch(each -> each.kind() == outage);
        }
    }
}
