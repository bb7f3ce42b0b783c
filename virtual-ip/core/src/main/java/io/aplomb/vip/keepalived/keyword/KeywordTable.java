package io.aplomb.vip.keepalived.keyword;

import io.aplomb.base.Check;
import io.aplomb.base.Suggestions;
import io.aplomb.base.config.Status;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Table of all keywords of keepalived.conf(5) version 2.2.7, including legacy ones that keepalived
 * still accepts, with Aplomb's support for each. Immutable.
 */
public final class KeywordTable {

    private static final String RESOURCE = "keywords.tsv";
    private static final int COLUMNS = 4;

    private final Map<Scope, Map<String, Keyword>> byScope;

    private KeywordTable(Map<Scope, Map<String, Keyword>> byScope) {
        this.byScope = byScope;
    }

    private static final class Standard {
        private static final KeywordTable TABLE = parse(read());

        private static String read() {
            try (InputStream in = KeywordTable.class.getResourceAsStream(RESOURCE)) {
                return new String(
                        Check.present(in, RESOURCE).readAllBytes(), StandardCharsets.UTF_8);
            } catch (IOException broken) {
                throw new UncheckedIOException(broken);
            }
        }
    }

    /** Returns the built-in table. */
    public static KeywordTable standard() {
        return Standard.TABLE;
    }

    /**
     * Parses a table.
     *
     * @throws IllegalArgumentException for an invalid row, with its line number
     */
    static KeywordTable parse(String text) {
        Map<Scope, Map<String, Keyword>> rows = new EnumMap<>(Scope.class);
        List<String> lines = text.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).startsWith("#")) {
                continue;
            }
            Keyword keyword = row(lines.get(i), "line " + (i + 1) + ": ");
            Keyword duplicate =
                    rows.computeIfAbsent(keyword.scope(), scope -> new LinkedHashMap<>())
                            .put(keyword.name(), keyword);
            Check.argument(duplicate == null, "line " + (i + 1) + ": " + keyword.name() + " twice");
        }
        return new KeywordTable(rows);
    }

    private static Keyword row(String line, String at) {
        List<String> cells = List.of(line.split("\t", -1));
        Check.argument(cells.size() == COLUMNS, at + COLUMNS + " columns wanted");
        Scope scope =
                Scope.ofLabel(cells.get(0))
                        .orElseThrow(() -> new IllegalArgumentException(at + "unknown scope"));
        Keyword keyword =
                new Keyword(
                        scope,
                        cells.get(1),
                        Status.valueOf(cells.get(2)),
                        cells.get(3).equals("-") ? "" : cells.get(3));
        Check.argument(
                keyword.status() == Status.HONOURED || !keyword.note().isEmpty(),
                at + "a note is wanted");
        return keyword;
    }

    /** Returns the keyword with exactly this name. */
    public Optional<Keyword> find(Scope scope, String name) {
        return Optional.ofNullable(byScope.getOrDefault(scope, Map.of()).get(name));
    }

    /** Returns the closest keyword, as a spelling suggestion. */
    public Optional<String> nearest(Scope scope, String name) {
        return Suggestions.nearest(name, byScope.getOrDefault(scope, Map.of()).keySet());
    }

    /** Returns the scopes that have this keyword, to diagnose its use in the wrong block. */
    public List<Scope> scopesOf(String name) {
        return byScope.entrySet().stream()
                .filter(entry -> entry.getValue().containsKey(name))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the rows of a scope in table order. */
    public List<Keyword> in(Scope scope) {
        return List.copyOf(byScope.getOrDefault(scope, Map.of()).values());
    }

    /** Returns the keywords for which the compiler must have a handler. */
    public Set<String> effectiveNames(Scope scope) {
        Set<String> names = new TreeSet<>();
        in(scope).stream()
                .filter(keyword -> keyword.status().isEffective())
                .forEach(keyword -> names.add(keyword.name()));
        return names;
    }

    public List<Keyword> all() {
        return byScope.values().stream().flatMap(rows -> rows.values().stream()).toList();
    }
}
