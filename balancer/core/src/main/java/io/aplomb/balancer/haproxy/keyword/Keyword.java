package io.aplomb.balancer.haproxy.keyword;

import io.aplomb.balancer.haproxy.syntax.SectionKind;
import io.aplomb.base.KeywordRows;
import io.aplomb.base.config.Status;
import java.util.Set;

/**
 * One row of the keyword table.
 *
 * @param name one to three tokens separated by single spaces, such as {@code capture request
 *     header}
 * @param sections the proxy sections that allow it; empty outside {@link Scope#PROXY}
 * @param version the HAProxy version that introduced it ({@code 2.6} means 2.6 or earlier), or for
 *     example {@code gone 2.1} if it was removed
 * @param arguments the number of arguments of a bind or server option; {@link #REST} for the rest
 *     of the line
 * @param note an explanation or an alternative; may be empty
 */
public record Keyword(
        Scope scope,
        String name,
        Set<SectionKind> sections,
        String version,
        Status status,
        int arguments,
        String note)
        implements KeywordRows.Row<Scope> {

    /** The keyword takes the rest of its line. */
    public static final int REST = -1;

    public Keyword {
        sections = Set.copyOf(sections);
    }

    /** Returns the number of tokens in the keyword. */
    public int tokenCount() {
        return name.length() - name.replace(" ", "").length() + 1;
    }

    /** Returns the unique key {@code scope/name}. */
    public String key() {
        return scope.label() + "/" + name;
    }
}
