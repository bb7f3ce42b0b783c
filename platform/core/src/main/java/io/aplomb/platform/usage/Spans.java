package io.aplomb.platform.usage;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;

/** The union of the spans that several machines have observed. Not thread-safe. */
final class Spans {
    /** The ends of disjoint spans by their beginnings, for each application and state. */
    private final Map<String, Map<Span.State, NavigableMap<Long, Long>>> all = new TreeMap<>();

    void add(Span span) {
        if (span.durationMs() <= 0) {
            return;
        }
        NavigableMap<Long, Long> known =
                all.computeIfAbsent(span.application(), _ -> new EnumMap<>(Span.State.class))
                        .computeIfAbsent(span.state(), _ -> new TreeMap<>());
        long fromMs = span.fromMs();
        long toMs = span.toMs();
        for (Map.Entry<Long, Long> other = known.floorEntry(toMs);
                other != null && other.getValue() >= fromMs;
                other = known.floorEntry(toMs)) {
            fromMs = Math.min(fromMs, other.getKey());
            toMs = Math.max(toMs, other.getValue());
            known.remove(other.getKey());
        }
        known.put(fromMs, toMs);
    }

    /** Returns the spans. Those of different states can overlap. */
    List<Span> toList() {
        List<Span> spans = new ArrayList<>();
        all.forEach((name, states) ->
                states.forEach((state, times) ->
                        times.forEach((from, to) -> spans.add(new Span(name, state, from, to)))));
        return spans;
    }

    /** Returns the availability of each application that was observed in a period. */
    List<Availability> within(Steps steps) {
        return all.entrySet().stream()
                .map(each ->
                        Availability.of(
                                each.getKey(), periods(each.getKey(), each.getValue(), steps)))
                .filter(each -> !each.periods().isEmpty())
                .toList();
    }

    private static List<Span> periods(
            String name, Map<Span.State, NavigableMap<Long, Long>> states, Steps steps) {
        TreeSet<Long> limits = new TreeSet<>(List.of(steps.fromMs(), steps.toMs()));
        for (NavigableMap<Long, Long> times : states.values()) {
            limits.addAll(times.keySet());
            limits.addAll(times.values());
        }
        Spans disjoint = new Spans();
        for (long fromMs : limits.subSet(steps.fromMs(), steps.toMs())) {
            long toMs = Objects.requireNonNull(limits.higher(fromMs));
            states.entrySet().stream()
                    .filter(each -> covers(each.getValue(), fromMs))
                    .map(Map.Entry::getKey)
                    .max(Comparator.naturalOrder())
                    .map(state -> state == Span.State.NO_QUORUM ? Span.State.DOWN : state)
                    .ifPresent(state -> disjoint.add(new Span(name, state, fromMs, toMs)));
        }
        return disjoint.toList().stream().sorted(Comparator.comparingLong(Span::fromMs)).toList();
    }

    private static boolean covers(NavigableMap<Long, Long> times, long timeMs) {
        Map.Entry<Long, Long> span = times.floorEntry(timeMs);
        return span != null && span.getValue() > timeMs;
    }
}
