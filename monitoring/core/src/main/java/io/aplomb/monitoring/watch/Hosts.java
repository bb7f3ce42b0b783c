package io.aplomb.monitoring.watch;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Extracts the failing hosts from a summary. By convention, monitors list them on the first line of their output. */
final class Hosts {

    private Hosts() {}

    /** Returns the hosts that the summary names, with or without a trailing port or remark. */
    static List<String> named(@Nullable String summary, List<String> hosts) {
        if (summary == null) {
            return List.of();
        }
        Set<String> words =
                Arrays.stream(summary.split("[\\s,;()]+"))
                        .flatMap(word -> Arrays.stream(new String[] {word, withoutPort(word)}))
                        .collect(Collectors.toSet());
        return hosts.stream().filter(words::contains).toList();
    }

    private static String withoutPort(String word) {
        int colon = word.indexOf(':');
        return colon < 0 ? word : word.substring(0, colon);
    }

    /** Returns the availability of a failing service, which is still up if enough of its hosts are healthy. */
    static Presence presence(Live live, List<String> asked) {
        int needed = live.service.objective().hosts();
        int failing = named(live.summary, asked).size();
        boolean enough = needed > 0 && failing > 0 && asked.size() - failing >= needed;
        return enough ? Presence.UP : Presence.DOWN;
    }
}
