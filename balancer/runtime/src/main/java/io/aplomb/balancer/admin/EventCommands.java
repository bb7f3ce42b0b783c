package io.aplomb.balancer.admin;

import io.aplomb.balancer.model.StatsSocket.Level;
import io.aplomb.balancer.observability.log.Rings;
import java.util.List;

/**
 * Implementation of {@code show events}, which prints the contents of a ring and can stream new
 * events.
 */
final class EventCommands {

    private static final String ROW = "    %-10s : type=%s, %d dropped, %s\n";

    private final Rings rings;

    EventCommands(Rings rings) {
        this.rings = rings;
    }

    /** Runs {@code show events [<sink>] [-w] [-n]}. Its error messages have no line terminator. */
    String show(List<String> arguments, CommandSession session) {
        if (arguments.isEmpty()) {
            return list();
        }
        if (!session.isAtLeast(Level.OPERATOR)) {
            return RuntimeCommands.DENIED;
        }
        String name = arguments.getFirst();
        if (name.equals("stdout") || name.equals("stderr")) {
            return "Nothing to report for this sink";
        }
        String options = "";
        for (String option : arguments.subList(1, arguments.size())) {
            if (!option.matches("-[wn]+")) {
                return "unknown option";
            }
            options += option;
        }
        Rings.Reader reader = rings.reader(name, options.contains("n"));
        if (reader == null) {
            return "No such event sink";
        }
        if (options.contains("w")) {
            session.follow(reader);
        }
        try {
            return reader.read(0);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return "";
        }
    }

    private String list() {
        StringBuilder out =
                new StringBuilder(
                        "Supported events sinks are listed below."
                                + " Add -w(wait), -n(new). Any key to stop\n");
        out.append(ROW.formatted("stdout", "fd", 0, "standard output (fd#1)"));
        out.append(ROW.formatted("stderr", "fd", 0, "standard output (fd#2)"));
        for (Rings.Metrics ring : rings.metrics()) {
            out.append(ROW.formatted(ring.name(), "buffer", ring.dropped(), ring.description()));
        }
        return out.toString();
    }
}
