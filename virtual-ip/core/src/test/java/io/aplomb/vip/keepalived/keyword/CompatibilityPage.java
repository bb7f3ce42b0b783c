package io.aplomb.vip.keepalived.keyword;

import io.aplomb.base.config.Status;
import io.aplomb.testkit.KeywordList;
import java.util.List;
import java.util.Locale;

/** Generator of {@code docs/reference/compatibility-keepalived.md} from the keyword table. */
final class CompatibilityPage {

    private static final String HEAD =
            """
            # Compatibility with keepalived.conf

            Generated from the keyword table (`keywords.tsv` of the module `virtual-ip/core`); a
            test compares the two. The table knows every keyword of keepalived.conf(5) of version
            2.2.7. A keyword is

            - **honoured**: it does what the manual says;
            - **obsolete**: it is honoured, with a warning that gives the current syntax;
            - **accepted**: it is parsed but has no effect, and a notice explains why;
            - **refused**: the configuration is rejected, with the position and an alternative.

            An unlisted keyword is ignored with a warning, and the closest known one is suggested. The syntax
            around the keywords is fully supported: blocks, quotes and escapes, comments, `include`
            with its variants and checks, `$NAME=` definitions of one and of several lines,
            `${NAME}`, the predefined `${_PWD}` and the like, conditions (`@id`, `@^id`), `~SEQ`,
            `~SEQx` and `~LST`. Where keepalived reports a mistake and continues, Aplomb continues with a
            warning that says what is ignored or assumed.
            """;

    private CompatibilityPage() {}

    /** Returns the page as Markdown, with a trailing newline. */
    static String render(KeywordTable table) {
        StringBuilder page = new StringBuilder(HEAD);
        for (Scope scope : Scope.values()) {
            section(page, scope, table.in(scope));
        }
        return page.toString();
    }

    private static void section(StringBuilder page, Scope scope, List<Keyword> rows) {
        String title = scope.title();
        page.append("\n## ").append(title.substring(0, 1).toUpperCase(Locale.ROOT));
        page.append(title.substring(1)).append('\n');
        KeywordList<Status> list = new KeywordList<>();
        rows.forEach(row -> list.add(row.status(), row.name(), "", row.note()));
        page.append(list.render("**%s**"));
    }
}
