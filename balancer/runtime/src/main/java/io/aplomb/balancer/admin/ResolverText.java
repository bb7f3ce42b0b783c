package io.aplomb.balancer.admin;

import io.aplomb.balancer.upstream.dns.NameServerFigures;
import io.aplomb.balancer.upstream.dns.Tally;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Formatter for {@code show resolvers} (management guide 9.3). */
final class ResolverText {

    private ResolverText() {}

    /** Formats the named section, or all sections if none is named. */
    static String of(Map<String, List<NameServerFigures>> sections, List<String> rest) {
        String wanted = rest.isEmpty() ? null : rest.getFirst();
        if (wanted != null && !sections.containsKey(wanted)) {
            return "Can't find that resolvers section\n";
        }
        StringBuilder out = new StringBuilder();
        sections.forEach(
                (name, servers) -> {
                    if (wanted == null || wanted.equals(name)) {
                        out.append("Resolvers section ").append(name).append('\n');
                        servers.forEach(server -> append(out, server));
                    }
                });
        return out.toString();
    }

    /** Formats {@code show stat domain resolvers} as CSV or in the typed format. */
    static String statistics(Map<String, List<NameServerFigures>> sections, boolean typed) {
        StringBuilder out = new StringBuilder();
        if (!typed) {
            out.append(
                    Arrays.stream(Tally.values())
                            .map(ResolverText::column)
                            .collect(Collectors.joining(",", "# id,pid,", ",\n")));
        }
        sections.forEach(
                (name, servers) ->
                        servers.forEach(
                                server ->
                                        out.append(
                                                typed ? typed(name, server) : csv(name, server))));
        return out.toString();
    }

    private static String csv(String section, NameServerFigures figures) {
        return Arrays.stream(Tally.values())
                .map(what -> Long.toString(figures.of(what)))
                .collect(
                        Collectors.joining(
                                ",", figures.server().name() + "," + section + ",", ",\n"));
    }

    private static String typed(String section, NameServerFigures figures) {
        return "N.0.id:CGP:str:%s\nN.1.pid:CGP:str:%s\n".formatted(figures.server().name(), section)
                + Arrays.stream(Tally.values())
                        .map(
                                what ->
                                        "N.%d.%s:MGP:u64:%d\n"
                                                .formatted(
                                                        what.ordinal() + 2,
                                                        column(what),
                                                        figures.of(what)))
                        .collect(Collectors.joining());
    }

    private static String column(Tally what) {
        return what == Tally.SND_ERROR ? "send_error" : what.label();
    }

    private static void append(StringBuilder out, NameServerFigures figures) {
        out.append(" nameserver ").append(figures.server().name()).append(":\n");
        for (Tally what : Tally.values()) {
            out.append("  %-13s%d\n".formatted(what.label() + ":", figures.of(what)));
        }
    }
}
