package io.aplomb.balancer.observability.stats;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formatter for statistics in the CSV and typed formats (management guide 9.1 and 9.2). */
public final class StatsText {

    private StatsText() {}

    /** Returns a header line followed by one line per row. */
    public static String csv(StatsSnapshot snapshot, StatsFilter filter) {
        List<Column> last = new ArrayList<>(Column.OF_MODULES);
        for (Column column : Column.EXTENSIONS) {
            if (rows(snapshot, StatsFilter.ALL).anyMatch(row -> row.has(column))) {
                last.add(column);
            }
        }
        StringBuilder out = new StringBuilder(header(last));
        rows(snapshot, filter).forEach(row -> line(row, last, out));
        return out.toString();
    }

    private static String header(List<Column> last) {
        return Stream.concat(Column.CORE.stream(), last.stream())
                .map(each -> each == Column.SSL_SESS ? "-," + each.label() : each.label())
                .collect(Collectors.joining(",", "# ", ",\n"));
    }

    private static void line(StatsRow row, List<Column> last, StringBuilder out) {
        Column.CORE.forEach(column -> out.append(csv(row.text(column))).append(','));
        out.append("-,");
        last.forEach(column -> out.append(csv(row.text(column))).append(','));
        out.append('\n');
    }

    private static String csv(String text) {
        boolean plain = text.chars().allMatch(c -> c != ',' && c != '"' && c != '\n' && c != '\r');
        return plain ? text : '"' + text.replace("\"", "\"\"") + '"';
    }

    /**
     * Returns one line per value, such as {@code F.2.0.0.pxname.1:KNS:str:web}.
     *
     * @param described whether to append each column's description
     */
    public static String typed(StatsSnapshot snapshot, StatsFilter filter, boolean described) {
        StringBuilder out = new StringBuilder();
        rows(snapshot, filter).forEach(row -> typed(row, described, out));
        return out.toString();
    }

    private static void typed(StatsRow row, boolean described, StringBuilder out) {
        for (Column column : Column.values()) {
            if (row.has(column)) {
                out.append(row.kind().letter()).append('.').append(row.proxyId());
                out.append('.').append(row.id()).append('.').append(column.position());
                out.append('.').append(column.label()).append(".1:");
                out.append(column.tags(row.kind())).append(':').append(column.type().label());
                out.append(':').append(row.text(column));
                if (described) {
                    out.append(":\"").append(column.description()).append('"');
                }
                out.append('\n');
            }
        }
    }

    static Stream<StatsRow> rows(StatsSnapshot snapshot, StatsFilter filter) {
        return snapshot.proxies().stream().flatMap(filter::rows);
    }
}
