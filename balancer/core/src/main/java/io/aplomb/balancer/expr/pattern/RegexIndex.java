package io.aplomb.balancer.expr.pattern;

import io.aplomb.balancer.expr.value.CompiledRegex;
import io.aplomb.balancer.expr.value.RegexMatch;
import io.aplomb.balancer.expr.value.Regexes;
import io.aplomb.balancer.expr.value.Value;
import java.util.function.BiFunction;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/** Index of regular expressions, tried in insertion order (manual section 7.1.4). */
final class RegexIndex<T> implements PatternIndex<T> {

    private record Entry<T>(String source, CompiledRegex regex, T payload) {}

    private final boolean ignoreCase;
    private final GrowingList<Entry<T>> entries = new GrowingList<>();

    RegexIndex(boolean ignoreCase) {
        this.ignoreCase = ignoreCase;
    }

    @Override
    public void add(String pattern, T payload) throws BadPatternException {
        try {
            entries.add(new Entry<>(pattern, Regexes.compile(pattern, ignoreCase), payload));
        } catch (PatternSyntaxException e) {
            throw new BadPatternException(
                    "regex '%s' is invalid: %s near offset %d"
                            .formatted(pattern, e.getDescription(), e.getIndex()));
        }
    }

    @Override
    public @Nullable T find(Value value) {
        if (!(value instanceof Value.TextValue(String text))) {
            return null;
        }
        GrowingList.Snapshot<Entry<T>> snapshot = entries.snapshot();
        for (int i = 0; i < snapshot.size(); i++) {
            if (Regexes.search(snapshot.get(i).regex, text) != null) {
                return snapshot.get(i).payload;
            }
        }
        return null;
    }

    /**
     * Applies the function to the payload and match of the first expression that matches. Returns
     * null if none does.
     */
    <R> @Nullable R search(String text, BiFunction<T, RegexMatch, R> mapper) {
        GrowingList.Snapshot<Entry<T>> snapshot = entries.snapshot();
        for (int i = 0; i < snapshot.size(); i++) {
            RegexMatch matcher = Regexes.search(snapshot.get(i).regex, text);
            if (matcher != null) {
                return mapper.apply(snapshot.get(i).payload, matcher);
            }
        }
        return null;
    }

    @Override
    public boolean remove(String pattern) {
        entries.removeIf(entry -> entry.source.equals(pattern));
        return true;
    }
}
