package io.aplomb.base;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The keywords of a configuration language, by scope and name. They come from a text with one
 * keyword per line and tabs between the columns; a line that begins with {@code #} is a comment.
 * Immutable.
 *
 * @param <S> the scope, such as a kind of section
 * @param <K> the keyword
 */
public final class KeywordRows<S extends Enum<S>, K extends KeywordRows.Row<S>> {
    private final Map<S, Map<String, K>> byScope = new TreeMap<>();

    /** A keyword, whose name is unique within its scope. */
    public interface Row<S> {
        /** Returns where the keyword is valid. */
        S scope();

        /** Returns the keyword as users write it. */
        String name();
    }

    /**
     * Parses a table.
     *
     * @param row converts the cells of one line
     * @throws IllegalArgumentException for an invalid row, with its line number
     */
    public KeywordRows(String text, int columns, Function<List<String>, K> row) {
        List<String> lines = text.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).startsWith("#")) {
                continue;
            }
            try {
                List<String> cells = List.of(lines.get(i).split("\t", -1));
                Check.argument(cells.size() == columns, columns + " columns expected");
                K keyword = row.apply(cells);
                K duplicate =
                        byScope.computeIfAbsent(keyword.scope(), _ -> new LinkedHashMap<>())
                                .put(keyword.name(), keyword);
                Check.argument(duplicate == null, keyword.name() + " twice");
            } catch (IllegalArgumentException bad) {
                throw new IllegalArgumentException(
                        "line " + (i + 1) + ": " + bad.getMessage(), bad);
            }
        }
    }

    /** Returns the keywords of a scope by name, in table order. */
    public Map<String, K> in(S scope) {
        return Collections.unmodifiableMap(byScope.getOrDefault(scope, Map.of()));
    }

    /** Returns all keywords, in the order of the scopes and then of the table. */
    public List<K> all() {
        return byScope.values().stream().flatMap(rows -> rows.values().stream()).toList();
    }
}
