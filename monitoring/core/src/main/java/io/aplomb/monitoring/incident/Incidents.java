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

/**
 * Tells which events belong together.
 *
 * <p>An event belongs to the incident whose trouble it ends, however long that lasted; else to the
 * latest one, if that is not over: something happened a moment ago, or something is still under
 * way. What somebody does on purpose begins anew, and so does what happens to clients that were
 * served well again. What holds neither trouble nor a change of place is no incident.
 */
final class Incidents {

    /** Between two events of one failover; a check every other second fails that far apart. */
    private static final long MOMENT_NS = 5_000_000_000L;

    /** Between two outages that have a cause each. */
    private static final long PEACE_NS = 1_000_000_000L;

    /** Probes wait no longer for an answer, unless they are told to. */
    private static final long QUESTION_NS = 1_000_000_000L;

    /** For what is under way: an operation, a node that is being fenced. */
    private static final long PATIENCE_NS = 60_000_000_000L;

    /** From the words of a person to the deed. */
    private static final long PREPARATION_NS = 600_000_000_000L;

    /** What lasts until another event ends it. */
    private static final Set<EventKind> LASTING =
            Arrays.stream(EventKind.values())
                    .map(EventKind::ends)
                    .filter(Objects::nonNull)
                    .collect(Collectors.toUnmodifiableSet());

    /**
     * Something that lasts.
     *
     * @param node who tells its end; empty where any node of a cluster can
     */
    private record Condition(EventKind kind, String subject, String node, String component) {
        static Condition of(EventKind kind, Event event) {
            boolean agreed = event.figures().containsKey(Figure.AGREED_MS);
            return new Condition(
                    kind, event.subject(), agreed ? "" : event.node(), event.component());
        }
    }

    private final List<Group> groups = new ArrayList<>();

    private Incidents() {}

    /** One incident, its events in order. */
    record Incident(List<Dated> events, boolean goesOn) {}

    /** The incidents in a history that is in order, the first first. */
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

    /** Events that came close together. */
    private static final class Group {
        private final List<Dated> events = new ArrayList<>();
        private final Set<Condition> lasting = new HashSet<>();
        private long latestNs;
        private long answeredNs;

        /** Somebody said what is to come, and it has not come yet. */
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

        /** Nobody tells the end of what lasts when who told its begin is no more. */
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

        /** Clients were served well again, and now something else happens to them. */
        boolean isOverFor(Dated next) {
            EventKind kind = next.event().kind();
            boolean anew =
                    kind == EventKind.ANSWERS_STOPPED
                            || kind == EventKind.PROCESS_STOPPED
                            || kind == EventKind.SERVER_FAILING;
            return anew && !isUnderWay() && answeredNs > 0 && next.ns() - answeredNs > PEACE_NS;
        }

        /**
         * An outage counts from the begin of the first question in vain: that may have been under
         * way already when somebody did what has it fail.
         */
        boolean isEndOfQuestionUnderWay(Dated deed) {
            return events.stream()
                    .filter(each -> each.event().kind().weight() != Weight.ORDINARY)
                    .findFirst()
                    .filter(first -> first.event().kind() == EventKind.ANSWERS_STOPPED)
                    .filter(first -> answeredNs == 0 && deed.ns() - first.ns() < QUESTION_NS)
                    .isPresent();
        }

        /**
         * A balancer without servers whose clients are served is cut off: that may last for ever.
         */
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

        /** Without what was before its begin; empty when there was none. */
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

        /** What clients measured counts more than what a balancer thinks that is cut off. */
        private boolean goesOn() {
            boolean measured =
                    events.stream()
                            .anyMatch(each -> each.event().kind() == EventKind.ANSWERS_STOPPED);
            EventKind outage = measured ? EventKind.ANSWERS_STOPPED : EventKind.NO_SERVER;
            return lasting.stream().anyMatch(each -> each.kind() == outage);
        }
    }
}
