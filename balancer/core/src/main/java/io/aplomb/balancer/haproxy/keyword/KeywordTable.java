package io.aplomb.balancer.haproxy.keyword;

import io.aplomb.balancer.haproxy.syntax.SectionKind;
import io.aplomb.base.BundledText;
import io.aplomb.base.Check;
import io.aplomb.base.KeywordRows;
import io.aplomb.base.Suggestions;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.Status;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Table of every keyword in HAProxy's manual with its support status. Immutable and thread-safe.
 */
public final class KeywordTable {

    private static final int COLUMNS = 7;
    private static final int MAX_KEYWORD_TOKENS = 3;

    /**
     * Matches any {@code track-sc} action, since {@code tune.stick-counters} allows more than the
     * table lists.
     */
    private static final Pattern TRACKING = Pattern.compile("track-sc[0-9]+");

    private final KeywordRows<Scope, Keyword> rows;

    private KeywordTable(KeywordRows<Scope, Keyword> rows) {
        this.rows = rows;
    }

    private static final class Standard {
        private static final KeywordTable TABLE =
                parse(BundledText.of(KeywordTable.class, "keywords.tsv"));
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
        return new KeywordTable(new KeywordRows<>(text, COLUMNS, KeywordTable::row));
    }

    private static Keyword row(List<String> cells) {
        Scope scope =
                Scope.ofLabel(cells.get(0))
                        .orElseThrow(() -> new IllegalArgumentException("unknown scope"));
        String arguments = cells.get(5);
        Keyword keyword =
                new Keyword(
                        scope,
                        cells.get(1),
                        sections(cells.get(2)),
                        cells.get(3),
                        Status.valueOf(cells.get(4)),
                        arguments.equals("*") ? Keyword.REST : Integer.parseInt(arguments),
                        cells.get(6).equals("-") ? "" : cells.get(6));
        Check.argument(
                keyword.status() == Status.HONOURED || !keyword.note().isEmpty(),
                "a note is required");
        Check.argument((scope == Scope.PROXY) != keyword.sections().isEmpty(), "wrong sections");
        Check.argument(keyword.tokenCount() <= MAX_KEYWORD_TOKENS, "too many tokens");
        return keyword;
    }

    private static Set<SectionKind> sections(String letters) {
        Set<SectionKind> kinds = EnumSet.noneOf(SectionKind.class);
        for (char letter : letters.replace("-", "").toCharArray()) {
            kinds.add(
                    switch (letter) {
                        case 'D' -> SectionKind.DEFAULTS;
                        case 'F' -> SectionKind.FRONTEND;
                        case 'L' -> SectionKind.LISTEN;
                        case 'B' -> SectionKind.BACKEND;
                        default -> throw new IllegalArgumentException("section " + letter);
                    });
        }
        return kinds;
    }

    /**
     * Returns the keyword with exactly this name. An unlisted {@code track-scN} maps to {@code
     * track-sc0}.
     */
    public Optional<Keyword> find(Scope scope, String name) {
        Map<String, Keyword> keywords = rows.in(scope);
        Keyword found = keywords.get(name);
        return found == null && TRACKING.matcher(name).matches()
                ? Optional.ofNullable(keywords.get("track-sc0"))
                : Optional.ofNullable(found);
    }

    /**
     * Returns the longest keyword at the start of the tokens. Ignores parenthesized arguments, so
     * {@code set-var(txn.x)} matches {@code set-var}.
     */
    public Optional<Keyword> match(Scope scope, List<ConfigToken> tokens) {
        for (int count = Math.min(MAX_KEYWORD_TOKENS, tokens.size()); count > 0; count--) {
            Optional<Keyword> keyword = find(scope, joined(tokens, count));
            if (keyword.isPresent()) {
                return keyword;
            }
        }
        return Optional.empty();
    }

    /** Returns whether a multi-token keyword starts with this token, such as {@code option}. */
    public boolean isFamily(Scope scope, String token) {
        return in(scope).stream().anyMatch(keyword -> keyword.name().startsWith(token + " "));
    }

    /** Returns the keyword closest to the tokens, if one is close enough. */
    public Optional<String> nearest(Scope scope, List<ConfigToken> tokens) {
        Optional<String> best = Optional.empty();
        for (int count = Math.min(MAX_KEYWORD_TOKENS, tokens.size()); count > 0; count--) {
            int tokenCount = count;
            List<String> candidates =
                    in(scope).stream()
                            .filter(keyword -> keyword.tokenCount() == tokenCount)
                            .map(Keyword::name)
                            .toList();
            best = best.or(() -> Suggestions.nearest(joined(tokens, tokenCount), candidates));
        }
        return best;
    }

    private static String joined(List<ConfigToken> tokens, int count) {
        String text =
                tokens.subList(0, count).stream()
                        .map(ConfigToken::text)
                        .collect(Collectors.joining(" "));
        int parenthesis = text.indexOf('(');
        return parenthesis > 0 ? text.substring(0, parenthesis) : text;
    }

    /** Returns the keywords of a scope, in table order. */
    public List<Keyword> in(Scope scope) {
        return List.copyOf(rows.in(scope).values());
    }

    /** Returns all keywords. */
    public List<Keyword> all() {
        return rows.all();
    }

    /** Returns the names of a scope's keywords that need a handler in the compiler. */
    public Set<String> effectiveNames(Scope scope) {
        return in(scope).stream()
                .filter(keyword -> keyword.status().isEffective())
                .map(Keyword::name)
                .collect(Collectors.toUnmodifiableSet());
    }
}
