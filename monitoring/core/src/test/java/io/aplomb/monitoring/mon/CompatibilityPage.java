package io.aplomb.monitoring.mon;

import io.aplomb.base.config.Status;
import io.aplomb.monitoring.mon.Directive.Scope;
import io.aplomb.testkit.KeywordList;

/** Generator of {@code docs/reference/compatibility-mon.md} from the directive table. */
final class CompatibilityPage {

    private static final String HEAD =
            """
            # Compatibility with mon.cf

            Generated from the table of directives (`directives.tsv` of the module `monitoring/core`); a
            test compares the two. It has every directive that Mon 1.3.6 reads. A directive is

            - **honoured**: it does what mon(8) says; a note explains where Mon itself differs;
            - **accepted**: it is parsed but has no effect, and a notice explains why;
            - **refused**: the configuration is rejected, with the position and an alternative.

            An unlisted directive is rejected too, and the closest one is suggested. Mon silently skips
            lines outside a record, such as a `service` after a blank line; here they are
            errors. [monitoring.md](../guides/monitoring.md) describes how to use the program.
            """;

    private CompatibilityPage() {}

    /** Returns the page as Markdown, with a trailing newline. */
    static String render() {
        StringBuilder page = new StringBuilder(HEAD);
        for (Scope scope : Scope.values()) {
            KeywordList<Status> list = new KeywordList<>();
            for (Directive row : DirectiveTable.in(scope)) {
                list.add(row.status(), row.name(), "", row.note());
            }
            page.append("\n## ").append(scope.title()).append('\n').append(list.render("**%s**"));
        }
        return page.toString();
    }
}
