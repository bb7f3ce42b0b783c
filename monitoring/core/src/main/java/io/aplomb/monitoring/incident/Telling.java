package io.aplomb.monitoring.incident;

import io.aplomb.api.event.Event;
import io.aplomb.api.event.EventKind;
import io.aplomb.api.event.EventKind.Weight;
import io.aplomb.api.event.Figure;
import io.aplomb.api.event.Phase;
import io.aplomb.monitoring.incident.Timeline.Absence;
import io.aplomb.monitoring.incident.Timeline.Entry;
import io.aplomb.monitoring.incident.Timeline.Outage;
import io.aplomb.monitoring.incident.Timeline.Step;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Builds the timeline of one incident. */
final class Telling {

    private static final long NS_PER_MS = 1_000_000;

    private final Incidents.Incident incident;
    private final List<Dated> history;
    private final List<Dated> events;
    private final Dated cause;
    private final long beginNs;

    /** @param history all known events, used to find recoveries after the incident */
    Telling(Incidents.Incident incident, List<Dated> history) {
        this.incident = incident;
        this.history = history;
        this.events = incident.events();
        this.cause = cause();
        this.beginNs =
                cause.event().kind() == EventKind.ACT
                        ? cause.ns()
                        : events.stream()
                                .filter(each -> !each.event().kind().isCount())
                                .filter(each -> each.event().kind() != EventKind.NOTE)
                                .mapToLong(Telling::sinceNs)
                                .min()
                                .orElse(cause.ns());
    }

    Timeline timeline() {
        return new Timeline(
                Math.floorDiv(beginNs, NS_PER_MS),
                isOrderly(),
                incident.goesOn(),
                steps(),
                outages(),
                untroubled(),
                requests(),
                absences(),
                events.stream().map(each -> new Entry(each.ns() - beginNs, each.event())).toList());
    }

    /** Returns whether the change was intentional and nothing failed. A resignation alone implies neither. */
    private boolean isOrderly() {
        return first(each -> each.kind().isWanted()).isPresent()
                && first(
                                each ->
                                        isTrouble(each)
                                                && !each.kind().isAnnounced()
                                                && each.kind() != EventKind.ANSWERS_STOPPED)
                        .isEmpty();
    }

    /** Returns when the reported condition started: for a silent peer, the time of its last message. */
    private static long sinceNs(Dated dated) {
        return dated.ns() - dated.event().figure(Figure.SILENT_MS) * NS_PER_MS;
    }

    /** Selects the cause. A known action takes precedence over a detection, and a machine's own report over a client's observation. Events after the detection of a failure cannot be its cause. */
    private Dated cause() {
        long noticedNs =
                first(each -> each.kind().phase() == Phase.DETECTION && isTrouble(each))
                        .map(Dated::ns)
                        .orElse(Long.MAX_VALUE);
        return Stream.<Optional<Dated>>of(
                        first(each -> each.kind().isAnnounced()),
                        first(each -> isKnownCause(each) && isTrouble(each))
                                .filter(each -> each.ns() <= noticedNs),
                        first(Telling::isKnownCause).filter(each -> each.ns() <= noticedNs),
                        events.stream()
                                .filter(each -> each.event().figure(Figure.SILENT_MS) > 0)
                                .min(Comparator.comparingLong(Telling::sinceNs)),
                        first(each -> each.kind() == EventKind.ANSWERS_STOPPED),
                        first(each -> !each.kind().isCount()))
                .flatMap(Optional::stream)
                .findFirst()
                .orElse(events.getFirst());
    }

    private static boolean isKnownCause(Event event) {
        return event.kind().phase() == Phase.CAUSE && event.kind() != EventKind.ANSWERS_STOPPED;
    }

    private static boolean isTrouble(Event event) {
        return event.kind().weight() == Weight.TROUBLE;
    }

    private Optional<Dated> first(Predicate<Event> wanted) {
        return events.stream().filter(each -> wanted.test(each.event())).findFirst();
    }

    private List<Step> steps() {
        Map<Phase, Dated> reached = new EnumMap<>(Phase.class);
        boolean lastWord = cause.event().figure(Figure.SILENT_MS) > 0;
        if (lastWord || cause.event().kind().phase() == Phase.CAUSE) {
            // The cause precedes its detection.
            reached.put(Phase.CAUSE, new Dated(beginNs, cause.event()));
        }
        long answeredNs =
                events.stream()
                        .filter(each -> each.event().kind().phase() == Phase.ANSWER)
                        .mapToLong(Dated::ns)
                        .max()
                        .orElse(Long.MAX_VALUE);
        for (Dated each : events) {
            Phase phase = each.event().kind().phase();
            if (phase != null && phase != Phase.CAUSE) {
                boolean later = !isReachedAtOnce(phase) && each.ns() <= answeredNs;
                reached.merge(phase, each, (before, next) -> later ? next : before);
            }
        }
        return inOrder(reached);
    }

    /** Returns whether the phase is reached with its first event; the others are reached with their last. */
    private static boolean isReachedAtOnce(Phase phase) {
        return phase == Phase.DETECTION || phase == Phase.DECISION;
    }

    private List<Step> inOrder(Map<Phase, Dated> reached) {
        List<Map.Entry<Phase, Dated>> ordered = new ArrayList<>(reached.entrySet());
        ordered.sort(Comparator.comparingLong(each -> each.getValue().ns()));
        List<Step> steps = new ArrayList<>();
        long beforeNs = beginNs;
        for (Map.Entry<Phase, Dated> each : ordered) {
            long ns = Math.max(beginNs, each.getValue().ns());
            steps.add(
                    new Step(each.getKey(), ns - beginNs, ns - beforeNs, each.getValue().event()));
            beforeNs = ns;
        }
        return steps;
    }

    private List<Outage> outages() {
        List<Outage> outages = new ArrayList<>();
        for (Dated each : events) {
            Event event = each.event();
            switch (event.kind()) {
                case ANSWERS_STOPPED ->
                        outages.add(
                                new Outage(
                                        event.kind(),
                                        event.subject(),
                                        next(each, EventKind.ANSWERS_BACK)
                                                .map(back -> back.event().figure(Figure.OUTAGE_MS))
                                                .map(OptionalLong::of)
                                                .orElse(OptionalLong.empty())));
                case NO_SERVER -> outages.add(concluded(each, EventKind.SERVERS_BACK));
                case SERVICE_DOWN -> outages.add(concluded(each, EventKind.SERVICE_BACK));
                case MASTER_LOST, MASTER_RESIGNED ->
                        outages.add(concluded(each, EventKind.ADDRESS_HELD));
                case RESOURCE_FAILED -> outages.add(restored(each));
                case NODE_LOST -> takenOver(event).ifPresent(outages::add);
                default -> {
                    // Not evidence of an outage.
                }
            }
        }
        if (outages.stream().anyMatch(Outage::measured)) {
            // Ignore an isolated load balancer: another one serves the clients.
            outages.removeIf(each -> each.kind() == EventKind.NO_SERVER && each.ms().isEmpty());
        }
        outages.sort(
                Comparator.comparing((Outage each) -> !each.measured())
                        .thenComparingLong(each -> -each.ms().orElse(Long.MAX_VALUE)));
        return outages;
    }

    /** Returns the outage of a lost node's resources, which ends with the last completed operation; empty if there was no operation. */
    private Optional<Outage> takenOver(Event lost) {
        return events.stream()
                .filter(each -> each.event().kind() == EventKind.OPERATION_DONE)
                .reduce((_, last) -> last)
                .map(last -> OptionalLong.of((last.ns() - beginNs) / NS_PER_MS))
                .map(ms -> new Outage(lost.kind(), lost.subject(), ms));
    }

    /** Returns the outage of a failed resource, which ends with the last operation on it (stop, then start). */
    private Outage restored(Dated failed) {
        OptionalLong ms =
                events.stream()
                        .filter(each -> each.event().kind() == EventKind.OPERATION_DONE)
                        .filter(each -> each.event().subject().equals(failed.event().subject()))
                        .filter(each -> each.ns() >= failed.ns())
                        .mapToLong(each -> (each.ns() - failed.ns()) / NS_PER_MS)
                        .max();
        return new Outage(failed.event().kind(), failed.event().subject(), ms);
    }

    private Outage concluded(Dated begin, EventKind end) {
        Optional<Dated> next = next(begin, end);
        return new Outage(
                begin.event().kind(),
                begin.event().subject(),
                next.isEmpty()
                        ? OptionalLong.empty()
                        : OptionalLong.of((next.get().ns() - sinceNs(begin)) / NS_PER_MS));
    }

    private Optional<Dated> next(Dated after, EventKind kind) {
        return events.subList(events.indexOf(after), events.size()).stream()
                .filter(each -> each.event().kind() == kind)
                .filter(each -> each.event().subject().equals(after.event().subject()))
                .filter(each -> isOfSameNode(each, after))
                .findFirst();
    }

    /** Returns the targets that were probed throughout the incident without any probe event. */
    private List<String> untroubled() {
        Map<String, EventKind> before = new TreeMap<>();
        Map<String, EventKind> after = new HashMap<>();
        Set<String> meanwhile = new HashSet<>();
        for (Dated each : history) {
            Event event = each.event();
            if (!event.component().equals(Event.PROBE)) {
                continue;
            }
            if (each.ns() < beginNs) {
                before.put(event.subject(), event.kind());
            } else if (each.ns() <= events.getLast().ns()) {
                meanwhile.add(event.subject());
            } else {
                after.putIfAbsent(event.subject(), event.kind());
            }
        }
        return before.entrySet().stream()
                .filter(
                        each ->
                                each.getValue() == EventKind.PROBE_STARTED
                                        || each.getValue() == EventKind.ANSWERS_BACK)
                .map(Map.Entry::getKey)
                .filter(probed -> !meanwhile.contains(probed))
                // A probe that starts again was killed earlier, at an unknown time.
                .filter(probed -> after.get(probed) != EventKind.PROBE_STARTED)
                .toList();
    }

    private Map<Figure, Long> requests() {
        Map<Figure, Long> sums = new EnumMap<>(Figure.class);
        for (Dated each : events) {
            EventKind kind = each.event().kind();
            if (kind == EventKind.REQUESTS_LOST || kind == EventKind.REQUESTS_SAVED) {
                each.event()
                        .figures()
                        .forEach((figure, count) -> sums.merge(figure, count, Long::sum));
            }
        }
        return sums;
    }

    private List<Absence> absences() {
        List<Absence> absences = new ArrayList<>();
        for (Dated each : events) {
            EventKind lost = each.event().kind();
            if (lost == EventKind.SERVER_DOWN || lost == EventKind.NODE_LOST) {
                absences.add(new Absence(each.event(), backMs(each)));
            }
        }
        return absences;
    }

    /** Returns whether the event is a cluster decision, which any node may report. Server states, in contrast, are local to each load balancer. */
    private static boolean isToldByAny(Dated dated) {
        return dated.event().figures().containsKey(Figure.AGREED_MS);
    }

    private static boolean isOfSameNode(Dated one, Dated other) {
        return one.event().node().equals(other.event().node());
    }

    private OptionalLong backMs(Dated lost) {
        return history.stream()
                .filter(each -> each.ns() >= lost.ns())
                .filter(each -> each.event().kind().bringsBack() == lost.event().kind())
                .filter(each -> each.event().subject().equals(lost.event().subject()))
                .filter(each -> isToldByAny(each) || isOfSameNode(each, lost))
                .mapToLong(each -> (each.ns() - lost.ns()) / NS_PER_MS)
                .findFirst();
    }
}
