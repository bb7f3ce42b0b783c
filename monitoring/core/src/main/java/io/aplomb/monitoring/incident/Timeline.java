package io.aplomb.monitoring.incident;

import io.aplomb.api.event.Event;
import io.aplomb.api.event.EventKind;
import io.aplomb.api.event.Figure;
import io.aplomb.api.event.Phase;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * One failover, or one change that somebody wanted, over all layers. Times are in nanoseconds since
 * its begin unless their names say otherwise.
 *
 * @param beginMs in milliseconds since 1970: the cause, as far as it is known; else the last sign
 *     of life of what was lost
 * @param orderly whether somebody wanted it
 * @param goesOn whether clients went without at the end of what is known
 * @param steps the phases it went through, in the order of time
 * @param outages what clients went without, the longest first
 * @param untroubled what probes asked for all the time, and got
 * @param requests what became of requests, as far as a proxy told it
 * @param absences what was lost, and when it came back
 * @param entries all events
 */
public record Timeline(
        long beginMs,
        boolean orderly,
        boolean goesOn,
        List<Step> steps,
        List<Outage> outages,
        List<String> untroubled,
        Map<Figure, Long> requests,
        List<Absence> absences,
        List<Entry> entries) {

    /** Keeps copies. */
    public Timeline {
        steps = List.copyOf(steps);
        outages = List.copyOf(outages);
        untroubled = List.copyOf(untroubled);
        requests = Map.copyOf(requests);
        absences = List.copyOf(absences);
        entries = List.copyOf(entries);
    }

    /** An event and when it happened. */
    public record Entry(long atNs, Event event) {}

    /**
     * A phase.
     *
     * @param atNs when it was reached
     * @param costNs since the one before
     * @param event with which it was reached
     */
    public record Step(Phase phase, long atNs, long costNs, Event event) {}

    /**
     * A time without good answers.
     *
     * @param kind with what it began
     * @param ms how long; empty where the end is not known
     */
    public record Outage(EventKind kind, String subject, OptionalLong ms) {

        /** Whether a client measured it; else it is what the events of servers let one conclude. */
        public boolean measured() {
            return kind == EventKind.ANSWERS_STOPPED;
        }
    }

    /**
     * Something that was lost.
     *
     * @param event how it was noticed
     * @param backMs after how many milliseconds it was there again; empty where it was not
     */
    public record Absence(Event event, OptionalLong backMs) {}

    /** The longest outage that was measured, or else concluded; empty where there was none. */
    public Optional<Outage> outage() {
        return outages.stream().findFirst();
    }

    /**
     * Whether clients asked all the time and missed nothing, whatever was away behind the balancer.
     */
    public boolean costNothing() {
        return !untroubled.isEmpty() && outage().filter(Outage::measured).isEmpty();
    }

    /**
     * All incidents in a history, the first first.
     *
     * @param events of any number of machines, in any order; one that comes twice counts once
     */
    public static List<Timeline> of(Collection<Event> events) {
        List<Dated> history = new ArrayList<>();
        Set<Object> known = new HashSet<>();
        for (Dated each : AlignedClocks.order(events)) {
            if (known.add(identity(each.event()))) {
                history.add(each);
            }
        }
        return Incidents.of(history).stream()
                .map(incident -> new Telling(incident, history).timeline())
                .toList();
    }

    /** What several nodes tell of one decision is one event. */
    private static Object identity(Event event) {
        return event.figures().containsKey(Figure.AGREED_MS)
                ? List.of(event.kind(), event.subject(), event.text(), event.figures())
                : event;
    }
}
