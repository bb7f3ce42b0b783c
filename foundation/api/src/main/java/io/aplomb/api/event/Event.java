package io.aplomb.api.event;

import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;

/**
 * Something that a process of ours noticed or did.
 *
 * @param at when
 * @param node the machine that tells it
 * @param component the process that tells it: {@code proxy}, {@code vrrp}, {@code cluster}, {@code
 *     probe}, {@code lab}
 * @param subject what it is about: a server, an address, a node, a resource
 * @param text more, in the words of who told it; may be empty
 * @param figures in the order of {@link Figure}
 */
public record Event(
        Moment at,
        String node,
        String component,
        EventKind kind,
        String subject,
        String text,
        Map<Figure, Long> figures) {

    /** The component of clients that ask all the time. */
    public static final String PROBE = "probe";

    /** Keeps a copy. */
    public Event {
        Map<Figure, Long> ordered = new EnumMap<>(Figure.class);
        ordered.putAll(figures);
        figures = Collections.unmodifiableMap(ordered);
    }

    /** A figure, 0 where it was not told. */
    public long figure(Figure figure) {
        return figures.getOrDefault(figure, 0L);
    }
}
