package io.aplomb.balancer.expr.pattern;

import io.aplomb.balancer.expr.value.Value;
import io.aplomb.base.Check;
import org.jspecify.annotations.Nullable;

/**
 * Index for substring matches: anywhere ({@code sub}), between slashes ({@code dir}) or between URL
 * delimiters ({@code dom}).
 */
final class SubstringIndex<T> implements PatternIndex<T> {

    private static final String DIRECTORY_DELIMITERS = "/?";
    private static final String DOMAIN_DELIMITERS = "/?.:";

    private record Part<T>(String source, String text, T payload) {}

    private final String delimiters;
    private final boolean ignoreCase;
    private final GrowingList<Part<T>> parts = new GrowingList<>();

    SubstringIndex(MatchMethod method, boolean ignoreCase) {
        this.ignoreCase = ignoreCase;
        this.delimiters =
                switch (method) {
                    case SUB -> "";
                    case DIR -> DIRECTORY_DELIMITERS;
                    case DOM -> DOMAIN_DELIMITERS;
                    default -> throw Check.unreachable("not a substring match: " + method);
                };
    }

    @Override
    public void add(String pattern, T payload) {
        String text = ignoreCase ? AsciiCase.lower(pattern) : pattern;
        parts.add(new Part<>(pattern, withoutOuterDelimiters(text), payload));
    }

    @Override
    public @Nullable T find(Value value) {
        if (!(value instanceof Value.TextValue(String raw))) {
            return null;
        }
        String text = ignoreCase ? AsciiCase.lower(raw) : raw;
        GrowingList.Snapshot<Part<T>> snapshot = parts.snapshot();
        for (int i = 0; i < snapshot.size(); i++) {
            if (contains(text, snapshot.get(i).text)) {
                return snapshot.get(i).payload;
            }
        }
        return null;
    }

    @Override
    public boolean remove(String pattern) {
        parts.removeIf(part -> part.source.equals(pattern));
        return true;
    }

    private String withoutOuterDelimiters(String text) {
        int start = 0;
        int end = text.length();
        while (start < end && delimiters.indexOf(text.charAt(start)) >= 0) {
            start++;
        }
        while (end > start && delimiters.indexOf(text.charAt(end - 1)) >= 0) {
            end--;
        }
        return text.substring(start, end);
    }

    private boolean contains(String text, String part) {
        if (part.isEmpty()) {
            // A pattern of only delimiters matches an empty last component. The loop below would
            // never end for it.
            return delimiters.isEmpty() || isBoundary(text, text.length() - 1);
        }
        for (int at = text.indexOf(part); at >= 0; at = text.indexOf(part, at + 1)) {
            if (delimiters.isEmpty()
                    || (isBoundary(text, at - 1) && isBoundary(text, at + part.length()))) {
                return true;
            }
        }
        return false;
    }

    private boolean isBoundary(String text, int index) {
        return index < 0 || index >= text.length() || delimiters.indexOf(text.charAt(index)) >= 0;
    }
}
