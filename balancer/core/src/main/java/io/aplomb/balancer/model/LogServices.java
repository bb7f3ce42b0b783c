package io.aplomb.balancer.model;

import java.util.List;
import java.util.stream.Stream;

/** What a configuration does with log lines beyond sending its own: rings and forwarders. */
public record LogServices(List<LogRing> rings, List<LogForward> forwards) {

    public static final LogServices NONE = new LogServices(List.of(), List.of());

    public LogServices {
        rings = List.copyOf(rings);
        forwards = List.copyOf(forwards);
    }

    /** The rings with the built-in one, unless a section has its name. */
    public List<LogRing> allRings() {
        return rings.stream().anyMatch(ring -> ring.name().equals(LogRing.BUILT_IN.name()))
                ? rings
                : Stream.concat(Stream.of(LogRing.BUILT_IN), rings.stream()).toList();
    }
}
