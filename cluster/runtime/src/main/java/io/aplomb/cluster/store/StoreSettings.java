package io.aplomb.cluster.store;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Immutable settings of a node's store.
 *
 * @param directory a directory used only by the store, created if missing
 * @param clusterId the unique cluster ID
 * @param self this node, with the address at which the others reach it
 * @param bind the listen address, whose port is that of {@code self} unless connections are
 *     forwarded
 * @param tls the TLS settings; null only in tests, where the ports are not reachable from outside
 * @param routes the members that this node reaches at an address other than their own, for example
 *     through NAT
 */
public record StoreSettings(
        Path directory,
        String clusterId,
        Member self,
        InetSocketAddress bind,
        @Nullable StoreTls tls,
        StoreTimings timings,
        Map<MemberId, InetSocketAddress> routes) {

    public StoreSettings {
        routes = Map.copyOf(routes);
    }
}
