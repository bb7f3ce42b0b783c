package io.aplomb.balancer.model;

import io.aplomb.base.net.IpAddress;
import io.aplomb.base.net.IpNetwork;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * DNS resolution settings of a server (manual 5.3).
 *
 * @param name a host name or, with a leading underscore, a service with SRV records (RFC 2782);
 *     empty if the server has no name yet
 * @param initAddresses the sources of the initial address, in order; the server cannot start if
 *     none yields one
 * @param resolvers the resolvers used at run time, or null
 * @param prefersV4 {@code resolve-prefer}
 * @param networks {@code resolve-net}: preferred over other addresses of the same family
 * @param sharesAddresses {@code resolve-opts allow-dup-ip}: other servers of the backend may have
 *     the same address
 * @param keepsWeight {@code resolve-opts ignore-weight}
 */
public record ServerName(
        String name,
        List<InitAddress> initAddresses,
        @Nullable Resolvers resolvers,
        boolean prefersV4,
        List<IpNetwork> networks,
        boolean sharesAddresses,
        boolean keepsWeight) {

    public ServerName {
        initAddresses = List.copyOf(initAddresses);
        networks = List.copyOf(networks);
    }

    /** Returns whether the name is a service, whose SRV records also provide ports and weights. */
    public boolean isService() {
        return isService(name);
    }

    /** Returns whether a name is an SRV service name. */
    public static boolean isService(String name) {
        return name.startsWith("_");
    }

    /** One source of the initial address ({@code init-addr}). */
    public sealed interface InitAddress {

        /** The address in the state file: {@code last}. */
        record Last() implements InitAddress {}

        /** The system resolver: {@code libc}. */
        record Libc() implements InitAddress {}

        /** A literal address in the configuration. */
        record Literal(IpAddress address) implements InitAddress {}

        /** {@code none}: the server stays in maintenance until its name resolves. */
        record Deferred() implements InitAddress {}
    }
}
