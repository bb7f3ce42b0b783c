package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.model.Resolvers;
import io.aplomb.balancer.model.RouteName;
import io.aplomb.balancer.model.ServerName;
import io.aplomb.balancer.model.ServerName.InitAddress;
import io.aplomb.base.net.IpNetwork;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Mutable DNS resolution settings of a server being parsed. */
final class ServerDnsDraft {

    private static final List<InitAddress> DEFAULT_INIT_ADDRESSES =
            List.of(new InitAddress.Last(), new InitAddress.Libc());

    @Nullable Resolvers resolvers;

    /** Null unless {@code init-addr} is set. */
    @Nullable List<InitAddress> initAddresses;

    boolean prefersV4;
    List<IpNetwork> networks = List.of();
    boolean sharesAddresses;
    boolean keepsWeight;

    ServerDnsDraft copy() {
        ServerDnsDraft copy = new ServerDnsDraft();
        copy.resolvers = resolvers;
        copy.initAddresses = initAddresses;
        copy.prefersV4 = prefersV4;
        copy.networks = networks;
        copy.sharesAddresses = sharesAddresses;
        copy.keepsWeight = keepsWeight;
        return copy;
    }

    /** Appends {@code none} to {@code init-addr}. */
    void allowNone() {
        initAddresses =
                new ArrayList<>(initAddresses == null ? DEFAULT_INIT_ADDRESSES : initAddresses);
        initAddresses.add(new InitAddress.Deferred());
    }

    ServerName build(String name) {
        if (RouteName.of(name) != null) {
            return new ServerName(
                    name, List.of(new InitAddress.Deferred()), null, true, List.of(), false, false);
        }
        return new ServerName(
                name,
                initAddresses(name),
                resolvers,
                prefersV4,
                networks,
                sharesAddresses,
                keepsWeight);
    }

    /** Returns the initial address sources. The system resolver cannot look up SRV names. */
    private List<InitAddress> initAddresses(String name) {
        if (ServerName.isService(name)) {
            return List.of(new InitAddress.Last(), new InitAddress.Deferred());
        }
        return initAddresses == null ? DEFAULT_INIT_ADDRESSES : initAddresses;
    }
}
