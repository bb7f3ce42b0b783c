package io.aplomb.api.event;

import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;

/**
 * An observation or action recorded by an Aplomb process. Immutable.
 *
 * @param at the time of the event
 * @param node the reporting machine
 * @param component the reporting process: {@code proxy}, {@code vrrp}, {@code cluster}, {@code
 *     probe} or {@code lab}
 * @param subject the server, address, node or resource concerned
 * @param text free-form details; may be empty
 * @param measurements measured values, in the declaration order of {@link Measurement}
 */
public record Event(
        EventTime at,
        String node,
        String component,
        EventKind kind,
        String subject,
        String text,
        Map<Measurement, Long> measurements) {

    /** The component name of probes, the clients that poll a service continuously. */
    public static final String PROBE = "probe";

    public Event {
        Map<Measurement, Long> ordered = new EnumMap<>(Measurement.class);
        ordered.putAll(measurements);
        measurements = Collections.unmodifiableMap(ordered);
    }

    /** Returns a measured value, or 0 if the event does not have it. */
    public long measurement(Measurement measurement) {
        return measurements.getOrDefault(measurement, 0L);
    }
}
