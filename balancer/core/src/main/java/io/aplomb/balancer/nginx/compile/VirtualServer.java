package io.aplomb.balancer.nginx.compile;

import io.aplomb.base.config.ConfigToken;
import java.util.List;
import java.util.Map;

/**
 * A {@code server} block in {@code http}.
 *
 * @param number a one-based number, unique in the configuration
 * @param name its first name, which is the value of {@code $server_name}
 */
record VirtualServer(
        int number,
        ConfigToken at,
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

    /** Returns the captures of its regular expression name, if it has exactly one. */
    Map<String, String> captures() {
        List<HostName> expressions =
                names.stream().filter(each -> each.rank() == HostName.Rank.EXPRESSION).toList();
        return expressions.size() == 1
                ? RegexCaptures.of("var(txn.host)", expressions.getFirst().match().getLast(), true)
                : Map.of();
    }

    /** Returns whether it serves requests without a host. */
    boolean isNameless() {
        return names.isEmpty() || names.stream().anyMatch(each -> each.at().text().isEmpty());
    }

    List<Location> namedLocations() {
        return locations.stream().filter(each -> each.kind() == Location.Kind.NAMED).toList();
    }

    /** Returns its locations, including nested ones. */
    List<Location> allLocations() {
        return locations.stream().flatMap(Location::withNested).toList();
    }

    /** Returns whether any of its locations has an {@code auth_request}. */
    boolean hasSubrequests() {
        return allLocations().stream().anyMatch(each -> AuthRequests.uri(each.level()).isPresent());
    }
}
