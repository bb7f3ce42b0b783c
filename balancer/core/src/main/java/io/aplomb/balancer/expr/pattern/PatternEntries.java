package io.aplomb.balancer.expr.pattern;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;

/** Entries of one version of a {@link PatternSet}. Guarded by that set's lock. */
final class PatternEntries {

    private final LinkedHashSet<PatternEntry> inOrder = new LinkedHashSet<>();
    private final Map<String, List<PatternEntry>> byPattern = new HashMap<>();

    void add(PatternEntry entry) {
        inOrder.add(entry);
        byPattern.merge(entry.pattern(), List.of(entry), PatternEntries::joined);
    }

    private static List<PatternEntry> joined(
            List<PatternEntry> existing, List<PatternEntry> added) {
        List<PatternEntry> both = new ArrayList<>(existing);
        both.addAll(added);
        return both;
    }

    List<PatternEntry> of(String pattern) {
        return byPattern.getOrDefault(pattern, List.of());
    }

    boolean removeAll(String pattern) {
        List<PatternEntry> removed = byPattern.remove(pattern);
        if (removed != null) {
            removed.forEach(inOrder::remove);
        }
        return removed != null;
    }

    void remove(PatternEntry entry) {
        inOrder.remove(entry);
        byPattern.computeIfPresent(
                entry.pattern(),
                (_, all) -> {
                    List<PatternEntry> rest = all.stream().filter(e -> e != entry).toList();
                    return rest.isEmpty() ? null : rest;
                });
    }

    List<PatternEntry> numbered(long number) {
        return inOrder.stream().filter(entry -> entry.number() == number).toList();
    }

    List<PatternEntry> all() {
        return List.copyOf(inOrder);
    }

    /** Returns the entries that can match: the first entry of each distinct pattern. */
    List<PatternEntry> distinct() {
        return inOrder.stream().filter(entry -> of(entry.pattern()).getFirst() == entry).toList();
    }

    int size() {
        return inOrder.size();
    }
}
