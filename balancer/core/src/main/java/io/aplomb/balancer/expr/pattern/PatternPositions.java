package io.aplomb.balancer.expr.pattern;

import io.aplomb.balancer.expr.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import org.jspecify.annotations.Nullable;

/**
 * Index from the patterns of many ACLs to the positions of the rules that use them. Unlike a {@link
 * PatternView}, it considers every pattern that matches. Thread-safe once it has been filled.
 */
public final class PatternPositions {

    private final Map<Shape, Map<String, List<NavigableSet<Integer>>>> byShape = new HashMap<>();
    private volatile boolean outdated;

    /**
     * The patterns that one lookup covers.
     *
     * @param length that of a prefix or suffix, and 0 for whole strings
     */
    private record Shape(MatchMethod method, boolean ignoreCase, int length) {
        @Nullable String keyOf(String text) {
            if (text.length() < length) {
                return null;
            }
            String part =
                    switch (method) {
                        case BEG -> text.substring(0, length);
                        case END -> text.substring(text.length() - length);
                        default -> text;
                    };
            return ignoreCase ? AsciiCase.lower(part) : part;
        }
    }

    /**
     * Returns whether a view can be added. The patterns of a file are left out, because they are
     * many and change often.
     */
    public static boolean accepts(PatternView view) {
        return view.set().file() == null
                && switch (view.method()) {
                    case STR, BEG, END -> true;
                    default -> false;
                };
    }

    /** Adds the patterns of a view, with the positions of the rules that use it. */
    public void add(PatternView view, NavigableSet<Integer> positions) {
        view.onNewPatterns(() -> outdated = true);
        for (PatternEntry entry : view.set().entries(view.set().currentVersion())) {
            String pattern = entry.pattern();
            int length = view.method() == MatchMethod.STR ? 0 : pattern.length();
            Shape shape = new Shape(view.method(), view.ignoresCase(), length);
            byShape.computeIfAbsent(shape, _ -> new HashMap<>())
                    .computeIfAbsent(shape.keyOf(pattern), _ -> new ArrayList<>(1))
                    .add(positions);
        }
    }

    /** Returns whether the runtime API has added a pattern, which this index then lacks. */
    public boolean isOutdated() {
        return outdated;
    }

    /** Returns the largest number of positions that one pattern has. */
    public int mostPositions() {
        return byShape.values().stream()
                .flatMap(patterns -> patterns.values().stream())
                .mapToInt(users -> users.stream().mapToInt(NavigableSet::size).sum())
                .reduce(0, Math::max);
    }

    /**
     * Returns the first position, not before {@code from}, that has a pattern which matches the
     * sample, or {@code limit} if that is less.
     */
    public int first(Value sample, int from, int limit) {
        if (!(sample.castTo(MatchMethod.STR.comparedType())
                instanceof Value.TextValue(String text))) {
            return limit;
        }
        int first = limit;
        for (var patterns : byShape.entrySet()) {
            String key = patterns.getKey().keyOf(text);
            for (var positions : patterns.getValue().getOrDefault(key, List.of())) {
                Integer position = positions.ceiling(from);
                first = position == null ? first : Math.min(first, position);
            }
        }
        return first;
    }
}
