package io.aplomb.balancer.upstream.dns;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Assigns addresses to the servers that share a host name. A server keeps its address unless a
 * better one is available. Two servers share an address only if that is allowed (manual 5.2,
 * "resolve-opts").
 */
final class AddressAssignment {

    /** Smaller than the step between two values of {@link AddressPreference#score}. */
    private static final int FREE = 2;

    private static final int OWN = 1;

    /**
     * A server that needs an address.
     *
     * @param current its current address, or null
     * @param shares whether it accepts an address that another server has
     */
    record Request(
            @Nullable ResolvedEndpoint current, AddressPreference preference, boolean shares) {}

    private final Collection<ResolvedEndpoint> endpoints;
    private final Map<ResolvedEndpoint, Integer> taken = new HashMap<>();

    private AddressAssignment(Collection<ResolvedEndpoint> endpoints) {
        this.endpoints = endpoints;
    }

    /** Returns the address of each server, or null for a server that gets none. */
    static List<@Nullable ResolvedEndpoint> assign(
            List<Request> requests, Collection<ResolvedEndpoint> endpoints) {
        AddressAssignment assignment = new AddressAssignment(endpoints);
        List<@Nullable ResolvedEndpoint> assigned = new ArrayList<>();
        for (Request request : requests) {
            assigned.add(assignment.keepCurrent(request));
        }
        for (int i = 0; i < requests.size(); i++) {
            assigned.set(i, assignment.best(requests.get(i), assigned.get(i)));
        }
        return assigned;
    }

    private @Nullable ResolvedEndpoint keepCurrent(Request request) {
        ResolvedEndpoint current = request.current();
        boolean stays =
                current != null
                        && endpoints.contains(current)
                        && (request.shares() || !taken.containsKey(current));
        if (current == null || !stays) {
            return null;
        }
        taken.merge(current, 1, Integer::sum);
        return current;
    }

    private @Nullable ResolvedEndpoint best(Request request, @Nullable ResolvedEndpoint own) {
        if (own != null) {
            taken.computeIfPresent(own, (_, count) -> count == 1 ? null : count - 1);
        }
        ResolvedEndpoint best = null;
        int bestScore = -1;
        for (ResolvedEndpoint endpoint : endpoints) {
            boolean free = !taken.containsKey(endpoint);
            if (!free && !request.shares()) {
                continue;
            }
            int score =
                    request.preference().score(endpoint.address())
                            + (free ? FREE : 0)
                            + (endpoint.equals(own) ? OWN : 0);
            if (score > bestScore) {
                best = endpoint;
                bestScore = score;
            }
        }
        if (best != null) {
            taken.merge(best, 1, Integer::sum);
        }
        return best;
    }
}
