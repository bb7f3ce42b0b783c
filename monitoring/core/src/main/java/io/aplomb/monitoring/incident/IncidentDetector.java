package io.aplomb.monitoring.incident;

import io.aplomb.api.event.Event;
import io.aplomb.api.event.EventKind;
import io.aplomb.api.event.EventKind.Significance;
import io.aplomb.api.event.Measurement;
import java.util.ArrayList;
import java.util.Arrays;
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
 * after clients had recovered. A group with neither a failure nor a service move is not an
 * incident. Neither is a starting load balancer's discovery of a server that another has reported
 * as down.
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

    /** Maximum time from an operator's announcement to the action. */
    private static final long ANNOUNCEMENT_TIMEOUT_NS = 600_000_000_000L;

    /** Time within which a new load balancer has checked all its servers. */
    private static final long STARTUP_NS = 60_000_000_000L;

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

    /** The time at which each machine's load balancer last started. */
    private final Map<String, Long> startedNs = new HashMap<>();

    /** The first report of each server that is down. */
    private final Map<String, AlignedEvent> downReports = new HashMap<>();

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
        trackServers(next);
        if (isKnownAtStartup(next)) {
            return;
        }
        Group target = endedBy(event);
        if (target == null && !groups.isEmpty()) {
            Group latest = groups.getLast();
            boolean belongs =
                    event.kind().isAnnounced()
                            ? latest.interruptsPendingProbe(next)
                            : !latest.isOver(next.ns()) && !latest.isOverFor(next);
            target = belongs ? latest : null;
        }
        if (target == null) {
            target = new Group();
            groups.add(target);
        }
        target.add(next);
    }

    private void trackServers(AlignedEvent next) {
        Event event = next.event();
        if (event.kind() == EventKind.PROCESS_STARTED && event.component().equals("proxy")) {
            startedNs.put(event.node(), next.ns());
            // The new process reports no recovery of a server that it finds up.
            downReports.values().removeIf(report -> report.event().node().equals(event.node()));
        } else if (event.kind() == EventKind.SERVER_UP) {
            downReports.remove(event.subject());
        } else if (event.kind() == EventKind.SERVER_DOWN) {
            downReports.putIfAbsent(event.subject(), next);
        }
    }

    /** A load balancer assumes at first that all servers are up, including its own machine's. */
    private boolean isKnownAtStartup(AlignedEvent next) {
        Event event = next.event();
        AlignedEvent report = downReports.get(event.subject());
        Long sinceNs = startedNs.get(event.node());
        return (event.kind() == EventKind.SERVER_FAILING || event.kind() == EventKind.SERVER_DOWN)
                && sinceNs != null
                && next.ns() - sinceNs < STARTUP_NS
                && report != null
                && report.ns() < sinceNs;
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
                openConditions.removeIf(
                        each ->
                                each.node().equals(event.node())
                                        && each.component().equals(event.component())
                                        && (process || each.subject().equals(event.subject())));
            }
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
                    .filter(
                            first ->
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
                    events.stream()
                            .anyMatch(
                                    each ->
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
