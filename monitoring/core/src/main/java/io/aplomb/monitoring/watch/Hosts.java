package io.aplomb.monitoring.watch;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Which hosts a summary speaks of. Monitors begin their output with the names of those that fail.
 */
final class Hosts {

    private Hosts() {}

    /** Those of the hosts that are named, alone or with a port or a remark behind them. */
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

    /** Whether a service that fails is there nevertheless, for enough of its hosts do well. */
    static Presence presence(Live live, List<String> asked) {
        int needed = live.service.objective().hosts();
        int failing = named(live.summary, asked).size();
        boolean enough = needed > 0 && failing > 0 && asked.size() - failing >= needed;
        return enough ? Presence.UP : Presence.DOWN;
    }
}
