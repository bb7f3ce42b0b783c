package io.aplomb.databases.postgresql;

import io.aplomb.databases.failover.Quorum;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The notation of a {@link Quorum} in the parameter {@code synchronous_standby_names}. */
final class SynchronousStandbys {
    static final String PARAMETER = "synchronous_standby_names";

    /** A quorum that blocks commits. Every standby has it, so that none is promoted without one. */
    static final Quorum BLOCKED = new Quorum(Set.of(), true);

    /** A name that no node can have. */
    private static final String NOBODY = "(no replica)";

    private static final Pattern NAME = Pattern.compile("\"([^\"]*)\"");

    private SynchronousStandbys() {}

    static String format(Quorum quorum) {
        Set<String> names = quorum.nodes().isEmpty() ? Set.of(NOBODY) : quorum.nodes();
        return quorum.required() ? "ANY 1 (\"" + String.join("\", \"", names) + "\")" : "";
    }

    /** Parses a value. One that {@link #format} did not make equals no quorum of real nodes. */
    static Quorum parse(String text) {
        Set<String> names =
                NAME.matcher(text)
                        .results()
                        .map(each -> each.group(1))
                        .filter(name -> !name.equals(NOBODY))
                        .collect(Collectors.toSet());
        Quorum quorum = new Quorum(names, !text.isEmpty());
        return format(quorum).equals(text) ? quorum : new Quorum(Set.of('(' + text + ')'), true);
    }
}
