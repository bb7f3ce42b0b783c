package io.aplomb.balancer.model;

import io.aplomb.base.net.IpAddress;
import io.aplomb.base.net.IpNetwork;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How the name of a server becomes an address (manual 5.3).
 *
 * @param name a host, or with an underscore in front a service with SRV records (RFC 2782); empty
 *     for a server that has none yet
 * @param first where its address comes from at the start, in this order; a server for which nobody
 *     knows one cannot be started
 * @param resolvers who is asked while it runs, null for nobody
 * @param prefersV4 {@code resolve-prefer}
 * @param networks {@code resolve-net}: preferred to other addresses of the same family
 * @param sharesAddresses {@code resolve-opts allow-dup-ip}: others of the backend may have the same
 * @param keepsWeight {@code resolve-opts ignore-weight}
 */
public record ServerName(
        String name,
        List<First> first,
        @Nullable Resolvers resolvers,
        boolean prefersV4,
        List<IpNetwork> networks,
        boolean sharesAddresses,
        boolean keepsWeight) {

    public ServerName {
        first = List.copyOf(first);
        networks = List.copyOf(networks);
    }

    /** Whether its records say ports and weights too. */
    public boolean isService() {
        return isService(name);
    }

    /** Whether a name is that of a service. */
    public static boolean isService(String name) {
        return name.startsWith("_");
    }

    /** One way to a first address ({@code init-addr}). */
    public sealed interface First {

        /** The address in the state file: {@code last}. */
        record Last() implements First {}

        /** The system's own resolver: {@code libc}. */
        record OfSystem() implements First {}

        /** An address given in the configuration. */
        record Given(IpAddress address) implements First {}

        /** None: the server waits in maintenance until its name resolves. */
        record Later() implements First {}
    }
}
