package io.aplomb.balancer.haproxy.keyword;

import io.aplomb.base.config.Status;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Generator of {@code docs/reference/compatibility.md} from the keyword table. */
final class CompatibilityPage {

    private static final String HEAD =
            """
            # Compatibility with haproxy.cfg

            Generated from the keyword table (`keywords.tsv` of the module `balancer/core`); a test
            compares the two. The table lists every keyword of HAProxy's manual: version 2.6, what
            later versions added, and what older ones had. A keyword is

            - **honoured**: it does what the manual says;
            - **obsolete**: it is honoured, with a warning that gives the current form;
            - **accepted**: it is read, has no effect, and a notice explains why;
            - **refused**: the configuration is rejected with the position and an alternative.

            An unlisted keyword is refused too, and the closest one is suggested. "gone 2.1" means
            that HAProxy itself removed the keyword in that version.

            """;

    private CompatibilityPage() {}

    /** Returns the page as Markdown, ending with a newline. */
    static String render(KeywordTable table) {
        StringBuilder page = new StringBuilder(HEAD);
        page.append(baseline(table));
        page.append("| | honoured | obsolete | accepted | refused |\n|---|---:|---:|---:|---:|\n");
        for (Scope scope : Scope.values()) {
            List<Keyword> rows = table.in(scope);
            page.append("| [").append(scope.title()).append("](#").append(anchor(scope));
            page.append(") |").append(counts(rows)).append('\n');
        }
        page.append("| **all** |").append(counts(table.all())).append('\n');
        for (Scope scope : Scope.values()) {
            section(page, scope, table.in(scope));
        }
        return page.toString();
    }

    /**
     * Summarizes the coverage of version 2.6: the rows that were neither added later nor removed.
     */
    private static String baseline(KeywordTable table) {
        List<Keyword> rows =
                table.all().stream()
                        .filter(row -> row.version().matches("1\\.\\d|2\\.[0-6]"))
                        .toList();
        return """
                Of the %d keywords of **HAProxy 2.6** alone, %s are honoured, %s accepted without effect
                and %s refused. The aim is more than 95 %% honoured. All versions together:

                """
                .formatted(
                        rows.size(),
                        share(rows, Status.HONOURED, Status.OBSOLETE),
                        share(rows, Status.ACCEPTED),
                        share(rows, Status.REFUSED));
    }

    private static String share(List<Keyword> rows, Status... counted) {
        long count = rows.stream().map(Keyword::status).filter(List.of(counted)::contains).count();
        return String.format(Locale.ROOT, "%d (%.1f %%)", count, 100.0 * count / rows.size());
    }

    private static String counts(List<Keyword> rows) {
        return Arrays.stream(Status.values())
                .map(status -> rows.stream().filter(row -> row.status() == status).count())
                .map(count -> " " + count + " |")
                .collect(Collectors.joining());
    }

    private static String anchor(Scope scope) {
        return scope.title().toLowerCase(Locale.ROOT).replaceAll("[^a-z -]", "").replace(' ', '-');
    }

    private static void section(StringBuilder page, Scope scope, List<Keyword> rows) {
        String title = scope.title();
        page.append("\n## ").append(title.substring(0, 1).toUpperCase(Locale.ROOT));
        page.append(title.substring(1)).append('\n');
        String plain =
                rows.stream()
                        .filter(row -> row.status() == Status.HONOURED && row.note().isEmpty())
                        .map(row -> "`" + row.name() + "`")
                        .collect(Collectors.joining(" "));
        if (!plain.isEmpty()) {
            page.append("\nHonoured: ").append(plain).append('\n');
        }
        List<Keyword> noted = rows.stream().filter(row -> !row.note().isEmpty()).toList();
        if (noted.isEmpty()) {
            return;
        }
        page.append("\n| keyword | version | status | note |\n|---|---|---|---|\n");
        for (Keyword row : noted) {
            page.append("| `").append(row.name()).append("` | ").append(row.version());
            page.append(" | ").append(row.status().name().toLowerCase(Locale.ROOT));
            page.append(" | ").append(row.note().replace("|", "\\|")).append(" |\n");
        }
    }
}
