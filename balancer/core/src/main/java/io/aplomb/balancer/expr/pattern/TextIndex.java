package io.aplomb.balancer.expr.pattern;

import io.aplomb.balancer.expr.value.Value;
import java.util.Comparator;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * Index for exact, prefix or suffix matches. Prefixes and suffixes take one lookup per pattern
 * length in use, longest first.
 */
final class TextIndex<T> implements PatternIndex<T> {

    enum Side {
        WHOLE,
        START,
        END
    }

    private final Side side;
    private final boolean ignoreCase;
    private final Map<String, T> whole = new ConcurrentHashMap<>();
    private final Map<Integer, Map<String, T>> byLength =
            new ConcurrentSkipListMap<>(Comparator.reverseOrder());
    private volatile int[] lengths = {};
    private boolean hasDuplicates;

    TextIndex(Side side, boolean ignoreCase) {
        this.side = side;
        this.ignoreCase = ignoreCase;
    }

    @Override
    public void add(String pattern, T payload) {
        String key = ignoreCase ? AsciiCase.lower(pattern) : pattern;
        if (side == Side.WHOLE) {
            hasDuplicates |= whole.putIfAbsent(key, payload) != null;
            return;
        }
        Map<String, T> sameLength = byLength.get(key.length());
        if (sameLength == null) {
            sameLength = new ConcurrentHashMap<>();
            byLength.put(key.length(), sameLength);
            lengths = byLength.keySet().stream().mapToInt(Integer::intValue).toArray();
        }
        hasDuplicates |= sameLength.putIfAbsent(key, payload) != null;
    }

    @Override
    public @Nullable T find(Value value) {
        if (!(value instanceof Value.TextValue(String raw))) {
            return null;
        }
        String text = ignoreCase ? AsciiCase.lower(raw) : raw;
        if (side == Side.WHOLE) {
            return whole.get(text);
        }
        for (int length : lengths) {
            if (length <= text.length()) {
                int from = side == Side.START ? 0 : text.length() - length;
                T found = at(length, text.substring(from, from + length));
                if (found != null) {
                    return found;
                }
            }
        }
        return null;
    }

    @Override
    public boolean remove(String pattern) {
        if (hasDuplicates) {
            return false;
        }
        String key = ignoreCase ? AsciiCase.lower(pattern) : pattern;
        Map<String, T> bucket = side == Side.WHOLE ? whole : byLength.get(key.length());
        if (bucket != null) {
            bucket.remove(key);
        }
        return true;
    }

    private @Nullable T at(int length, String key) {
        Map<String, T> sameLength = byLength.get(length);
        return sameLength == null ? null : sameLength.get(key);
    }
}
