package io.aplomb.api.event;

import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;

/** An observation or action recorded by an Aplomb process. Immutable. @param at the time of the event @param node the reporting machine @param component the reporting process: {@code proxy}, {@code vrrp}, {@code cluster}, {@code probe} or {@code lab} @param subject the server, address, node or resource concerned @param text free-form details; may be empty @param figures measured values, in the declaration order of {@link Figure} */
public record Event(
        Moment at,
        String node,
        String component,
        EventKind kind,
        String subject,
        String text,
        Map<Figure, Long> figures) {

    /** The component name of probes, the clients that poll a service continuously. */
    public static final String PROBE = "probe";

    public Event {
        Map<Figure, Long> ordered = new EnumMap<>(Figure.class);
        ordered.putAll(figures);
        figures = Collections.unmodifiableMap(ordered);
    }

    /** Returns a measured value, or 0 if the event does not have it. */
    public long figure(Figure figure) {
        return figures.getOrDefault(figure, 0L);
    }
}
