package io.aplomb.balancer.nginx.compile;

import io.aplomb.base.config.Word;
import java.util.List;
import java.util.Map;

/**
 * A {@code server} block of {@code http}.
 *
 * @param number it has among all, 1 and up
 * @param name the first of its names, the value of {@code $server_name}
 */
record VirtualServer(
        int number,
        Word at,
        Level level,
        String name,
        List<HostName> names,
        List<Listen> listens,
        List<Location> locations) {

    VirtualServer {
        names = List.copyOf(names);
        listens = List.copyOf(listens);
        locations = List.copyOf(locations);
    }

    /** The groups of the expression among its names, if it has just one. */
    Map<String, String> captures() {
        List<HostName> expressions =
                names.stream().filter(each -> each.rank() == HostName.Rank.EXPRESSION).toList();
        return expressions.size() == 1
                ? Captures.of("var(txn.host)", expressions.getFirst().words().getLast(), true)
                : Map.of();
    }

    /** Whether it is for requests without a host. */
    boolean isNameless() {
        return names.isEmpty() || names.stream().anyMatch(each -> each.at().text().isEmpty());
    }

    List<Location> namedLocations() {
        return locations.stream().filter(each -> each.kind() == Location.Kind.NAMED).toList();
    }

    /** Its locations and those inside of them. */
    List<Location> allLocations() {
        return locations.stream().flatMap(Location::withNested).toList();
    }
}
