package io.aplomb.balancer.model;

import java.util.List;
import java.util.stream.Stream;

/** The {@code ring} and {@code log-forward} sections of a configuration. */
public record LogServices(List<LogRing> rings, List<LogForward> forwards) {

    public LogServices {
        rings = List.copyOf(rings);
        forwards = List.copyOf(forwards);
    }

    /** Returns the rings plus the built-in one, unless a section overrides it by name. */
    public List<LogRing> allRings() {
        return rings.stream().anyMatch(ring -> ring.name().equals(LogRing.BUILT_IN.name()))
                ? rings
                : Stream.concat(Stream.of(LogRing.BUILT_IN), rings.stream()).toList();
    }
}
