package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.model.Resolvers;
import io.aplomb.balancer.model.ServerName;
import io.aplomb.balancer.model.ServerName.First;
import io.aplomb.base.net.IpNetwork;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Mutable DNS resolution settings of a server being parsed. */
final class NamingDraft {

    private static final List<First> USUAL = List.of(new First.Last(), new First.OfSystem());

    @Nullable Resolvers resolvers;

    /** Null unless {@code init-addr} is set. */
    @Nullable List<First> first;

    boolean prefersV4;
    List<IpNetwork> networks = List.of();
    boolean sharesAddresses;
    boolean keepsWeight;

    NamingDraft copy() {
        NamingDraft copy = new NamingDraft();
        copy.resolvers = resolvers;
        copy.first = first;
        copy.prefersV4 = prefersV4;
        copy.networks = networks;
        copy.sharesAddresses = sharesAddresses;
        copy.keepsWeight = keepsWeight;
        return copy;
    }

    /** Appends {@code none} to {@code init-addr}. */
    void allowNone() {
        first = new ArrayList<>(first == null ? USUAL : first);
        first.add(new First.Later());
    }

    ServerName build(String name) {
        return new ServerName(
                name, first(name), resolvers, prefersV4, networks, sharesAddresses, keepsWeight);
    }

    /** Returns the initial address sources. The system resolver cannot look up SRV names. */
    private List<First> first(String name) {
        if (ServerName.isService(name)) {
            return List.of(new First.Last(), new First.Later());
        }
        return first == null ? USUAL : first;
    }
}
