package io.aplomb.monitoring.watch;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Extracts the failing hosts from a summary. By convention, monitors list them on the first line of
 * their output.
 */
final class FailingHosts {

    private FailingHosts() {}

    /** Returns the hosts that the summary names, with or without a trailing port or remark. */
    static List<String> named(@Nullable String summary, List<String> hosts) {
        if (summary == null) {
            return List.of();
        }
        Set<String> tokens =
                Arrays.stream(summary.split("[\\s,;()]+"))
                        .flatMap(token -> Arrays.stream(new String[] {token, withoutPort(token)}))
                        .collect(Collectors.toSet());
        return hosts.stream().filter(tokens::contains).toList();
    }

    private static String withoutPort(String token) {
        int colon = token.indexOf(':');
        return colon < 0 ? token : token.substring(0, colon);
    }

    /**
     * Returns the availability of a failing service, which is still up if enough of its hosts are
     * healthy.
     */
    static AvailabilityState presence(ServiceState state, List<String> checkedHosts) {
        int needed = state.service.objective().hosts();
        int failing = named(state.summary, checkedHosts).size();
        boolean enough = needed > 0 && failing > 0 && checkedHosts.size() - failing >= needed;
        return enough ? AvailabilityState.UP : AvailabilityState.DOWN;
    }
}
