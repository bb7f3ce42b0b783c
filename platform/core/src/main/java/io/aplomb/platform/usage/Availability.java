package io.aplomb.platform.usage;

import java.util.List;

/**
 * The availability of an application in a period. Immutable.
 *
 * @param periods in order. Nothing was observed between them
 */
public record Availability(String application, long upMs, long downMs, List<Span> periods) {
    static Availability of(String application, List<Span> periods) {
        return new Availability(
                application,
                totalMs(periods, Span.State.UP),
                totalMs(periods, Span.State.DOWN),
                periods);
    }

    private static long totalMs(List<Span> periods, Span.State state) {
        return periods.stream().filter(it -> it.state() == state).mapToLong(Span::durationMs).sum();
    }

    List<Span> outages() {
        return periods.stream().filter(it -> it.state() == Span.State.DOWN).toList();
    }
}
