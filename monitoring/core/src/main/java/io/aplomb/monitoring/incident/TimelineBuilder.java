package io.aplomb.monitoring.incident;

import static io.aplomb.base.time.TimeUnits.NS_PER_MS;

import io.aplomb.api.event.Event;
import io.aplomb.api.event.EventKind;
import io.aplomb.api.event.EventKind.Significance;
import io.aplomb.api.event.Measurement;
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
final class TimelineBuilder {

    private final IncidentDetector.Incident incident;
    private final List<AlignedEvent> history;
    private final List<AlignedEvent> events;
    private final AlignedEvent cause;
    private final long startNs;

    /**
     * @param history all known events, used to find recoveries after the incident
     */
    TimelineBuilder(IncidentDetector.Incident incident, List<AlignedEvent> history) {
        this.incident = incident;
        this.history = history;
        this.events = incident.events();
        this.cause = cause();
        this.startNs =
                cause.event().kind() == EventKind.ACT
                        ? cause.ns()
                        : events.stream()
                                .filter(each -> !each.event().kind().isCount())
                                .filter(each -> each.event().kind() != EventKind.NOTE)
                                .mapToLong(TimelineBuilder::sinceNs)
                                .min()
                                .orElse(cause.ns());
    }

    Timeline timeline() {
        return new Timeline(
                Math.floorDiv(startNs, NS_PER_MS),
                PlannedChanges.isPlanned(events),
                incident.ongoing(),
                steps(),
                outages(),
                unaffectedTargets(),
                requests(),
                absences(),
                events.stream().map(each -> new Entry(each.ns() - startNs, each.event())).toList());
    }

    /** Returns when a lost node has come back, after which nothing is part of its takeover. */
    private long returnNs() {
        Set<String> lost = new HashSet<>();
        for (AlignedEvent each : events) {
            Event event = each.event();
            if (event.kind() == EventKind.NODE_LOST) {
                lost.add(event.subject());
            } else if ((event.kind() == EventKind.NODE_UP && lost.contains(event.subject()))
                    || (event.kind() == EventKind.PROCESS_STARTED && lost.contains(event.node()))) {
                return each.ns();
            }
        }
        return Long.MAX_VALUE;
    }

    /**
     * Returns when the reported condition started: for a silent peer, the time of its last message.
     */
    private static long sinceNs(AlignedEvent dated) {
        return dated.ns() - dated.event().measurement(Measurement.SILENT_MS) * NS_PER_MS;
    }

    /**
     * Selects the cause. A known action takes precedence over a detection, and a machine's own
     * report over a client's observation. Events after the detection of a failure cannot be its
     * cause.
     */
    private AlignedEvent cause() {
        long detectedNs =
                first(each -> each.kind().phase() == Phase.DETECTION && isTrouble(each))
                        .map(AlignedEvent::ns)
                        .orElse(Long.MAX_VALUE);
        return Stream.<Optional<AlignedEvent>>of(
                        first(each -> each.kind().isAnnounced()),
                        first(each -> isKnownCause(each) && isTrouble(each))
                                .filter(each -> each.ns() <= detectedNs),
                        first(TimelineBuilder::isKnownCause)
                                .filter(each -> each.ns() <= detectedNs),
                        events.stream()
                                .filter(each -> each.event().measurement(Measurement.SILENT_MS) > 0)
                                .min(Comparator.comparingLong(TimelineBuilder::sinceNs)),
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
        return event.kind().significance() == Significance.TROUBLE;
    }

    private Optional<AlignedEvent> first(Predicate<Event> predicate) {
        return events.stream().filter(each -> predicate.test(each.event())).findFirst();
    }

    private List<Step> steps() {
        Map<Phase, AlignedEvent> reached = new EnumMap<>(Phase.class);
        boolean fellSilent = cause.event().measurement(Measurement.SILENT_MS) > 0;
        if (fellSilent || cause.event().kind().phase() == Phase.CAUSE) {
            // The cause precedes its detection.
            reached.put(Phase.CAUSE, new AlignedEvent(startNs, cause.event()));
        }
        long recoveredNs =
                events.stream()
                        .filter(each -> each.event().kind().phase() == Phase.ANSWER)
                        .mapToLong(AlignedEvent::ns)
                        .max()
                        .orElse(Long.MAX_VALUE);
        long returnNs = returnNs();
        for (AlignedEvent each : events) {
            Phase phase = each.event().kind().phase();
            if (phase != null && phase != Phase.CAUSE) {
                boolean later = !isReachedAtOnce(phase) && each.ns() <= recoveredNs;
                reached.merge(
                        phase,
                        each,
                        (before, next) ->
                                later
                                                && (phase == Phase.ANSWER
                                                        || next.ns() < returnNs
                                                        || before.ns() >= returnNs)
                                        ? next
                                        : before);
            }
        }
        return inOrder(reached);
    }

    /**
     * Returns whether the phase is reached with its first event; the others are reached with their
     * last.
     */
    private static boolean isReachedAtOnce(Phase phase) {
        return phase == Phase.DETECTION || phase == Phase.DECISION;
    }

    private List<Step> inOrder(Map<Phase, AlignedEvent> reached) {
        List<Map.Entry<Phase, AlignedEvent>> ordered = new ArrayList<>(reached.entrySet());
        ordered.sort(Comparator.comparingLong(each -> each.getValue().ns()));
        List<Step> steps = new ArrayList<>();
        long beforeNs = startNs;
        for (Map.Entry<Phase, AlignedEvent> each : ordered) {
            long ns = Math.max(startNs, each.getValue().ns());
            steps.add(
                    new Step(each.getKey(), ns - startNs, ns - beforeNs, each.getValue().event()));
            beforeNs = ns;
        }
        return steps;
    }

    private List<Outage> outages() {
        List<Outage> outages = new ArrayList<>();
        for (AlignedEvent each : events) {
            Event event = each.event();
            switch (event.kind()) {
                case ANSWERS_STOPPED ->
                        outages.add(
                                new Outage(
                                        event.kind(),
                                        event.subject(),
                                        next(each, EventKind.ANSWERS_BACK)
                                                .map(back ->
                                                        back.event()
                                                                .measurement(Measurement.OUTAGE_MS))
                                                .map(OptionalLong::of)
                                                .orElse(OptionalLong.empty())));
                case NO_SERVER -> {
                    if (!isReportedAlready(each)) {
                        outages.add(inferredOutage(each, EventKind.SERVERS_BACK));
                    }
                }
                case SERVICE_DOWN -> outages.add(inferredOutage(each, EventKind.SERVICE_BACK));
                case MASTER_LOST, MASTER_RESIGNED ->
                        outages.add(inferredOutage(each, EventKind.ADDRESS_HELD));
                case RESOURCE_FAILED -> outages.add(resourceOutage(each));
                case PRIMARY_LOST -> outages.add(writeOutage(each, startNs));
                case SWITCHOVER_STARTED -> outages.add(writeOutage(each, unroutedNs(each)));
                case NODE_LOST -> takeoverOutage(event).ifPresent(outages::add);
                default -> {
                    // Not evidence of an outage.
                }
            }
        }
        // The load balancers have no server for a database during its switchover.
        outages.removeIf(each ->
                each.kind() == EventKind.NO_SERVER
                        && each.ms().isPresent()
                        && first(start ->
                                        start.kind() == EventKind.SWITCHOVER_STARTED
                                                && start.subject().equals(each.subject()))
                                .isPresent());
        if (outages.stream().anyMatch(Outage::measured)) {
            // Ignore an isolated load balancer: another one serves the clients.
            outages.removeIf(each -> each.kind() == EventKind.NO_SERVER && each.ms().isEmpty());
        }
        outages.sort(
                Comparator.comparing((Outage each) -> !each.measured())
                        .thenComparingLong(each -> -each.ms().orElse(Long.MAX_VALUE)));
        return outages;
    }

    /** A standby takes the route to a primary away before the switchover is recorded. */
    private long unroutedNs(AlignedEvent switchover) {
        long sinceNs = switchover.ns();
        for (AlignedEvent each : events.subList(0, events.indexOf(switchover)).reversed()) {
            if (each.event().subject().equals(switchover.event().subject())) {
                if (each.event().kind() == EventKind.PRIMARY_SERVING) {
                    break;
                } else if (each.event().kind() == EventKind.NO_SERVER) {
                    sinceNs = each.ns();
                }
            }
        }
        return sinceNs;
    }

    /** Returns whether another load balancer has reported the same period without servers. */
    private boolean isReportedAlready(AlignedEvent report) {
        return events.subList(0, events.indexOf(report)).stream()
                .filter(each -> each.event().kind() == EventKind.NO_SERVER)
                .filter(each -> each.event().subject().equals(report.event().subject()))
                .flatMap(each -> next(each, EventKind.SERVERS_BACK).stream())
                .anyMatch(back -> back.ns() > report.ns());
    }

    /**
     * Returns the outage of a lost node's resources, which ends with the last start or promotion on
     * another node; empty if there was none.
     */
    private Optional<Outage> takeoverOutage(Event lost) {
        long returnNs = returnNs();
        return events.stream()
                .filter(each -> each.ns() < returnNs)
                .filter(each -> isTakeover(each.event(), lost.subject()))
                .reduce((_, last) -> last)
                .map(last -> OptionalLong.of((last.ns() - startNs) / NS_PER_MS))
                .map(ms -> new Outage(lost.kind(), lost.subject(), ms));
    }

    /** The restart of a resource on the node where it failed is not a takeover. */
    private boolean isTakeover(Event event, String lostNode) {
        return event.kind() == EventKind.OPERATION_DONE
                && (event.text().equals("start") || event.text().equals("promote"))
                && !event.node().equals(lostNode)
                && first(each ->
                                each.kind() == EventKind.RESOURCE_FAILED
                                        && each.subject().equals(event.subject())
                                        && each.node().equals(event.node()))
                        .isEmpty();
    }

    /**
     * Returns the outage of a failed resource, which ends with the last operation on it (stop, then
     * start).
     */
    private Outage resourceOutage(AlignedEvent failed) {
        OptionalLong ms =
                events.stream()
                        .filter(each -> each.event().kind() == EventKind.OPERATION_DONE)
                        .filter(each -> each.event().subject().equals(failed.event().subject()))
                        .filter(each -> each.ns() >= failed.ns())
                        .mapToLong(each -> (each.ns() - failed.ns()) / NS_PER_MS)
                        .max();
        return new Outage(failed.event().kind(), failed.event().subject(), ms);
    }

    /** Returns the outage of a database, whose end is usually reported by another node. */
    private Outage writeOutage(AlignedEvent start, long sinceNs) {
        OptionalLong ms =
                events.subList(events.indexOf(start), events.size()).stream()
                        .filter(each -> each.event().kind() == EventKind.PRIMARY_SERVING)
                        .filter(each -> each.event().subject().equals(start.event().subject()))
                        .mapToLong(each -> (each.ns() - sinceNs) / NS_PER_MS)
                        .findFirst();
        return new Outage(start.event().kind(), start.event().subject(), ms);
    }

    private Outage inferredOutage(AlignedEvent start, EventKind end) {
        Optional<AlignedEvent> next = next(start, end);
        return new Outage(
                start.event().kind(),
                start.event().subject(),
                next.isEmpty()
                        ? OptionalLong.empty()
                        : OptionalLong.of((next.get().ns() - sinceNs(start)) / NS_PER_MS));
    }

    private Optional<AlignedEvent> next(AlignedEvent after, EventKind kind) {
        return events.subList(events.indexOf(after), events.size()).stream()
                .filter(each -> each.event().kind() == kind)
                .filter(each -> each.event().subject().equals(after.event().subject()))
                .filter(each -> isOfSameNode(each, after))
                .findFirst();
    }

    /** Returns the targets that were probed throughout the incident without any probe event. */
    private List<String> unaffectedTargets() {
        Map<String, EventKind> before = new TreeMap<>();
        Map<String, EventKind> after = new HashMap<>();
        Set<String> meanwhile = new HashSet<>();
        for (AlignedEvent each : history) {
            Event event = each.event();
            if (!event.component().equals(Event.PROBE)) {
                continue;
            }
            if (each.ns() < startNs) {
                before.put(event.subject(), event.kind());
            } else if (each.ns() <= events.getLast().ns()) {
                meanwhile.add(event.subject());
            } else {
                after.putIfAbsent(event.subject(), event.kind());
            }
        }
        return before.entrySet().stream()
                .filter(each ->
                        each.getValue() == EventKind.PROBE_STARTED
                                || each.getValue() == EventKind.ANSWERS_BACK)
                .map(Map.Entry::getKey)
                .filter(probed -> !meanwhile.contains(probed))
                // A probe that starts again was killed earlier, at an unknown time.
                .filter(probed -> after.get(probed) != EventKind.PROBE_STARTED)
                .toList();
    }

    private Map<Measurement, Long> requests() {
        Map<Measurement, Long> sums = new EnumMap<>(Measurement.class);
        for (AlignedEvent each : events) {
            EventKind kind = each.event().kind();
            if (kind == EventKind.REQUESTS_LOST || kind == EventKind.REQUESTS_SAVED) {
                each.event()
                        .measurements()
                        .forEach((measurement, count) -> sums.merge(measurement, count, Long::sum));
            }
        }
        return sums;
    }

    private List<Absence> absences() {
        List<Absence> absences = new ArrayList<>();
        for (AlignedEvent each : events) {
            EventKind lost = each.event().kind();
            boolean counts =
                    lost == EventKind.NODE_LOST
                            || (lost == EventKind.SERVER_DOWN
                                    && !isOnLostNode(each.event().subject())
                                    && !isRepeated(each));
            if (counts) {
                absences.add(new Absence(each.event(), recoveryMs(each)));
            }
        }
        return absences;
    }

    private boolean isOnLostNode(String server) {
        return first(each ->
                        each.kind() == EventKind.NODE_LOST
                                && InstanceNames.isOn(server, each.subject()))
                .isPresent();
    }

    /** Returns whether another load balancer was the first to report that the server is down. */
    private boolean isRepeated(AlignedEvent down) {
        return first(each ->
                        each.kind() == EventKind.SERVER_DOWN
                                && each.subject().equals(down.event().subject()))
                .filter(earliest -> !isOfSameNode(earliest, down))
                .isPresent();
    }

    /**
     * Returns whether the event is a cluster decision, which any node may report. Server states, in
     * contrast, are local to each load balancer.
     */
    private static boolean isClusterWide(AlignedEvent dated) {
        return dated.event().measurements().containsKey(Measurement.AGREED_MS);
    }

    private static boolean isOfSameNode(AlignedEvent one, AlignedEvent other) {
        return one.event().node().equals(other.event().node());
    }

    private OptionalLong recoveryMs(AlignedEvent lost) {
        return history.stream()
                .filter(each -> each.ns() >= lost.ns())
                .filter(each -> each.event().kind().recoversFrom() == lost.event().kind())
                .filter(each -> each.event().subject().equals(lost.event().subject()))
                .filter(each -> isClusterWide(each) || isOfSameNode(each, lost))
                .mapToLong(each -> (each.ns() - lost.ns()) / NS_PER_MS)
                .findFirst();
    }
}
