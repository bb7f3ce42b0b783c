package io.aplomb.monitoring.mon;

import io.aplomb.monitoring.mon.Directive.Scope;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Writes {@code docs/compatibility-mon.md} from the table. */
public final class CompatibilityPage {

    private static final String HEAD =
            """
            # Compatibility with mon.cf

            Generated from the table of directives (`directives.tsv` of `formats`, package `mon`); a
            test compares the two. It has every directive that Mon 1.3.6 reads. A directive is

            - **honoured**: it does what mon(8) says; a note tells where Mon itself does otherwise;
            - **accepted**: it is read, has no effect, and a notice says why that is right;
            - **refused**: the configuration is refused with the place and what to write instead.

            Whatever is in no row is refused too, with the nearest directive. Mon passes in silence
            over lines outside of a record, such as a `service` behind a blank line; here they are
            mistakes. [monitoring.md](monitoring.md) tells how the program is used.
            """;

    private CompatibilityPage() {}

    /** The page, in Markdown, ended by a newline. */
    public static String render() {
        StringBuilder page = new StringBuilder(HEAD);
        for (Scope scope : Scope.values()) {
            List<Directive> rows = DirectiveTable.in(scope);
            page.append("\n## ").append(scope.title()).append("\n\nHonoured: ");
            page.append(
                    rows.stream()
                            .filter(row -> row.note().isEmpty())
                            .map(row -> "`" + row.name() + "`")
                            .collect(Collectors.joining(" ")));
            page.append('\n');
            List<Directive> noted = rows.stream().filter(row -> !row.note().isEmpty()).toList();
            if (!noted.isEmpty()) {
                page.append("\n| directive | status | note |\n|---|---|---|\n");
            }
            for (Directive row : noted) {
                page.append("| `").append(row.name()).append("` | ");
                page.append(row.status().name().toLowerCase(Locale.ROOT));
                page.append(" | ").append(row.note()).append(" |\n");
            }
        }
        return page.toString();
    }
}
