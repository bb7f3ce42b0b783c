package io.aplomb.monitoring.incident;

import io.aplomb.api.event.Event;
import io.aplomb.api.event.EventKind;
import io.aplomb.api.event.EventKind.Weight;
import io.aplomb.api.event.Figure;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Groups events into incidents. <p>An event joins the incident whose condition it ends, however long that lasted. Otherwise it joins the latest incident if that is still open, that is, if its last event is recent or something is still in progress. A deliberate action starts a new incident, as does a new failure after clients had recovered. A group with neither a failure nor a service move is not an incident. */
final class Incidents {

    /** Maximum gap between two events of one failover; allows for checks that run every two seconds. */
    private static final long MOMENT_NS = 5_000_000_000L;

    /** Minimum time of good service that separates two outages with distinct causes. */
    private static final long PEACE_NS = 1_000_000_000L;

    /** The default response timeout of probes. */
    private static final long QUESTION_NS = 1_000_000_000L;

    /** Maximum gap while something is in progress, such as an operation or fencing. */
    private static final long PATIENCE_NS = 60_000_000_000L;

    /** Maximum time from an operator's announcement to the action. */
    private static final long PREPARATION_NS = 600_000_000_000L;

    /** Kinds of event that start a condition which lasts until another event ends it. */
    private static final Set<EventKind> LASTING =
            Arrays.stream(EventKind.values())
                    .map(EventKind::ends)
                    .filter(Objects::nonNull)
                    .collect(Collectors.toUnmodifiableSet());

    /** An ongoing condition. @param node the node that will report its end; empty if any cluster node can */
    private record Condition(EventKind kind, String subject, String node, String component) {
        static Condition of(EventKind kind, Event event) {
            boolean agreed = event.figures().containsKey(Figure.AGREED_MS);
            return new Condition(
                    kind, event.subject(), agreed ? "" : event.node(), event.component());
        }
    }

    private final List<Group> groups = new ArrayList<>();

    private Incidents() {}

    /** One incident, with its events in chronological order. */
    record Incident(List<Dated> events, boolean goesOn) {}

    /** Returns the incidents in a chronologically ordered history, oldest first. */
    static List<Incident> of(List<Dated> history) {
        Incidents incidents = new Incidents();
        history.forEach(incidents::take);
        return incidents.groups.stream()
                .map(Group::incident)
                .filter(incident -> !incident.events().isEmpty())
                .toList();
    }

    private void take(Dated next) {
        Event event = next.event();
        groups.forEach(group -> group.forget(event));
        Group home = endedBy(event);
        if (home == null && !groups.isEmpty()) {
            Group latest = groups.getLast();
            boolean belongs =
                    event.kind().isAnnounced()
                            ? latest.isEndOfQuestionUnderWay(next)
                            : !latest.isOver(next.ns()) && !latest.isOverFor(next);
            home = belongs ? latest : null;
        }
        if (home == null) {
            home = new Group();
            groups.add(home);
        }
        home.add(next);
    }

    private @Nullable Group endedBy(Event event) {
        Condition ended = ended(event);
        for (Group group : groups) {
            if (ended != null && group.lasting.contains(ended)) {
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
        private final List<Dated> events = new ArrayList<>();
        private final Set<Condition> lasting = new HashSet<>();
        private long latestNs;
        private long answeredNs;

        /** Whether an action has been announced but has had no effect yet. */
        private boolean announced;

        void add(Dated next) {
            Event event = next.event();
            if (events.isEmpty() || !event.kind().isCount()) {
                latestNs = next.ns();
            }
            if (event.kind().weight() != Weight.ORDINARY) {
                announced = event.kind().isAnnounced();
            }
            events.add(next);
            lasting.remove(ended(event));
            if (event.kind() == EventKind.ANSWERS_BACK) {
                answeredNs = next.ns();
            }
            if (LASTING.contains(event.kind())) {
                lasting.add(Condition.of(event.kind(), event));
            }
        }

        /** Drops the conditions of a process or probe that restarted or stopped, since it will never report their end. */
        void forget(Event event) {
            boolean process = event.kind() == EventKind.PROCESS_STARTED;
            boolean probe =
                    event.kind() == EventKind.PROBE_STARTED
                            || event.kind() == EventKind.PROBE_STOPPED;
            if (process || probe) {
                lasting.removeIf(
                        each ->
                                each.node().equals(event.node())
                                        && each.component().equals(event.component())
                                        && (process || each.subject().equals(event.subject())));
            }
        }

        /** Returns whether clients had recovered and the event starts a new failure. */
        boolean isOverFor(Dated next) {
            EventKind kind = next.event().kind();
            boolean anew =
                    kind == EventKind.ANSWERS_STOPPED
                            || kind == EventKind.PROCESS_STOPPED
                            || kind == EventKind.SERVER_FAILING;
            return anew && !isUnderWay() && answeredNs > 0 && next.ns() - answeredNs > PEACE_NS;
        }

        /** Returns whether the action explains an outage that seems to precede it. An outage counts from the start of the first failed request, which may already have been in flight when the action made it fail. */
        boolean isEndOfQuestionUnderWay(Dated deed) {
            return events.stream()
                    .filter(each -> each.event().kind().weight() != Weight.ORDINARY)
                    .findFirst()
                    .filter(first -> first.event().kind() == EventKind.ANSWERS_STOPPED)
                    .filter(first -> answeredNs == 0 && deed.ns() - first.ns() < QUESTION_NS)
                    .isPresent();
        }

        /** Returns whether a condition is still open. Ignores a backend without servers once clients have recovered: that load balancer is isolated, which can last indefinitely. */
        private boolean isUnderWay() {
            return lasting.stream()
                    .anyMatch(each -> each.kind() != EventKind.NO_SERVER || answeredNs == 0);
        }

        boolean isOver(long ns) {
            if (announced) {
                return ns - latestNs > PREPARATION_NS;
            }
            return ns - latestNs > (isUnderWay() ? PATIENCE_NS : MOMENT_NS);
        }

        /** Returns the incident without the ordinary events that precede it; it has no events if this group is not an incident. */
        Incident incident() {
            boolean grave =
                    events.stream()
                            .anyMatch(
                                    each ->
                                            each.event().kind().weight().compareTo(Weight.MOVE)
                                                    >= 0);
            int first = 0;
            while (first < events.size()
                    && events.get(first).event().kind().weight() == Weight.ORDINARY) {
                first++;
            }
            return new Incident(
                    grave ? List.copyOf(events.subList(first, events.size())) : List.of(),
                    goesOn());
        }

        /** Returns whether the outage continues. Prefers client measurements to the view of a possibly isolated load balancer. */
        private boolean goesOn() {
            boolean measured =
                    events.stream()
                            .anyMatch(each -> each.event().kind() == EventKind.ANSWERS_STOPPED);
            EventKind outage = measured ? EventKind.ANSWERS_STOPPED : EventKind.NO_SERVER;
            return lasting.stream().anyMatch(each -> each.kind() == outage);
        }
    }
}
