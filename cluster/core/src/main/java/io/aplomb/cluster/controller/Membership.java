package io.aplomb.cluster.controller;

import io.aplomb.base.net.IpAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Who belongs to the cluster.
 *
 * @param cluster its name
 * @param id made once, when the cluster was set up
 * @param generation how often the group of voters was made anew because a majority was gone for
 *     good, from 1
 */
public record Membership(String cluster, String id, long generation, List<Member> members) {
    /** As many as Corosync has. */
    private static final int MAX_NETWORKS = 8;

    /** Keeps a copy. */
    public Membership {
        members = List.copyOf(members);
    }

    /** The member of this name. */
    public Optional<Member> find(String name) {
        return members.stream().filter(member -> member.name().equals(name)).findFirst();
    }

    /** How many voices there are. */
    public int voters() {
        return (int) members.stream().filter(Member::votes).count();
    }

    /**
     * Why no cluster can have these members; empty where one can. Addresses are numbers: a name may
     * be another's, or nobody's, on another node or at another time.
     */
    public Optional<String> refusal() {
        Set<String> names = new HashSet<>();
        for (Member member : members) {
            List<String> addresses = member.addresses();
            if (!names.add(member.name())) {
                return Optional.of("there are two nodes '%s'".formatted(member.name()));
            }
            if (addresses.isEmpty() || addresses.size() > MAX_NETWORKS) {
                return Optional.of(
                        "%s has %d addresses: a node has 1 to %d"
                                .formatted(member.name(), addresses.size(), MAX_NETWORKS));
            }
            if (new HashSet<>(addresses).size() < addresses.size()) {
                return Optional.of(member.name() + " has one address in two networks");
            }
            for (String address : addresses) {
                if (IpAddress.parse(address.replaceFirst("%.*", "")) == null) {
                    return Optional.of("%s: '%s' is no address".formatted(member.name(), address));
                }
            }
        }
        return Optional.empty();
    }

    /** The least number of voices that is a majority. */
    public int quorum() {
        return voters() / 2 + 1;
    }
}
