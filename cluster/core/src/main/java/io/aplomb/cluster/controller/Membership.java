package io.aplomb.cluster.controller;

import io.aplomb.base.net.IpAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The members of a cluster. Immutable.
 *
 * @param cluster the cluster name
 * @param id the cluster id, generated at setup
 * @param generation starts at 1, and increases each time the voter group is recreated after
 *     permanently losing its majority
 */
public record Membership(String cluster, String id, long generation, List<Member> members) {
    /** The same limit as Corosync's. */
    private static final int MAX_NETWORKS = 8;

    /** Every node exchanges heartbeats with every other, so the traffic grows with the square. */
    private static final int MAX_MEMBERS = 32;

    /** Copies the list. */
    public Membership {
        members = List.copyOf(members);
    }

    /** Returns the member with the given name. */
    public Optional<Member> find(String name) {
        return members.stream().filter(member -> member.name().equals(name)).findFirst();
    }

    /** Returns the number of voters. */
    public int voters() {
        int count = 0;
        for (Member member : members) {
            count += member.votes() ? 1 : 0;
        }
        return count;
    }

    /**
     * Returns why this membership is invalid, or empty if it is valid. Addresses must be numeric,
     * because a host name can resolve differently on another node or at another time.
     */
    public Optional<String> validationError() {
        if (members.size() > MAX_MEMBERS) {
            return Optional.of("a cluster can have at most %d nodes".formatted(MAX_MEMBERS));
        }
        Set<String> names = new HashSet<>();
        for (Member member : members) {
            List<String> addresses = member.addresses();
            if (!names.add(member.name())) {
                return Optional.of("there are two nodes named '%s'".formatted(member.name()));
            }
            if (addresses.isEmpty() || addresses.size() > MAX_NETWORKS) {
                return Optional.of(
                        "%s has %d addresses: a node must have 1 to %d"
                                .formatted(member.name(), addresses.size(), MAX_NETWORKS));
            }
            if (new HashSet<>(addresses).size() < addresses.size()) {
                return Optional.of(member.name() + " has the same address in two networks");
            }
            for (String address : addresses) {
                if (IpAddress.parse(address.replaceFirst("%.*", "")) == null) {
                    return Optional.of(
                            "%s: '%s' is not an IP address".formatted(member.name(), address));
                }
            }
        }
        return Optional.empty();
    }

    /** Returns the smallest number of votes that forms a majority. */
    public int quorum() {
        return voters() / 2 + 1;
    }
}
