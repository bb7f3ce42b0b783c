package io.aplomb.monitoring.incident;

import io.aplomb.api.event.Event;
import io.aplomb.api.event.EventKind;
import io.aplomb.api.event.Measurement;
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
 * Immutable record of one failover or planned change across all layers. Times are nanoseconds since
 * its start unless the name says otherwise.
 *
 * @param beginMs the time of the cause if known, otherwise the last sign of life of the lost
 *     component, in epoch milliseconds
 * @param orderly whether the change was intentional
 * @param goesOn whether clients were still without service at the end of the history
 * @param steps the phases reached, in chronological order
 * @param outages the outages, measured ones first, then longest first
 * @param untroubled the probe targets that responded throughout
 * @param requests request counts, as far as a proxy reported them
 * @param absences the lost servers and nodes, with their recovery times
 * @param entries all events
 */
public record Timeline(
        long beginMs,
        boolean orderly,
        boolean goesOn,
        List<Step> steps,
        List<Outage> outages,
        List<String> untroubled,
        Map<Measurement, Long> requests,
        List<Absence> absences,
        List<Entry> entries) {

    public Timeline {
        steps = List.copyOf(steps);
        outages = List.copyOf(outages);
        untroubled = List.copyOf(untroubled);
        requests = Map.copyOf(requests);
        absences = List.copyOf(absences);
        entries = List.copyOf(entries);
    }

    /** An event with its time relative to the start of the incident. */
    public record Entry(long atNs, Event event) {}

    /**
     * A phase that the failover reached.
     *
     * @param atNs when the phase was reached
     * @param costNs the time since the previous phase
     * @param event the event that marks the phase
     */
    public record Step(Phase phase, long atNs, long costNs, Event event) {}

    /**
     * A period without successful responses.
     *
     * @param kind the kind of event that started it
     * @param ms the duration; empty if the end is unknown
     */
    public record Outage(EventKind kind, String subject, OptionalLong ms) {

        /**
         * Returns whether a client measured the outage, as opposed to it being inferred from
         * server-side events.
         */
        public boolean measured() {
            return kind == EventKind.ANSWERS_STOPPED;
        }
    }

    /**
     * The loss of a server or node.
     *
     * @param event the event that reported the loss
     * @param backMs milliseconds until it recovered; empty if it did not
     */
    public record Absence(Event event, OptionalLong backMs) {}

    /**
     * Returns the longest measured outage, otherwise the longest inferred one; empty if there was
     * none.
     */
    public Optional<Outage> outage() {
        return outages.stream().findFirst();
    }

    /**
     * Returns whether probes ran throughout and saw no outage, whatever failed behind the load
     * balancer.
     */
    public boolean hadNoClientImpact() {
        return !untroubled.isEmpty() && outage().filter(Outage::measured).isEmpty();
    }

    /**
     * Returns all incidents in a history, oldest first.
     *
     * @param events events of any number of machines, in any order; duplicates count once
     */
    public static List<Timeline> of(Collection<Event> events) {
        List<AlignedEvent> history = new ArrayList<>();
        Set<Object> known = new HashSet<>();
        for (AlignedEvent each : AlignedClocks.order(events)) {
            if (known.add(identity(each.event()))) {
                history.add(each);
            }
        }
        return IncidentDetector.of(history).stream()
                .map(incident -> new TimelineBuilder(incident, history).timeline())
                .toList();
    }

    /**
     * Returns the deduplication key. Reports of one cluster decision by several nodes have the same
     * key.
     */
    private static Object identity(Event event) {
        return event.measurements().containsKey(Measurement.AGREED_MS)
                ? List.of(event.kind(), event.subject(), event.text(), event.measurements())
                : event;
    }
}
