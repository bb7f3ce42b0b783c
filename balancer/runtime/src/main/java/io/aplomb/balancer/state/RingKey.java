package io.aplomb.balancer.state;

import io.aplomb.balancer.model.Server.HashKey;
import io.aplomb.balancer.upstream.balance.Candidate;
import io.aplomb.balancer.upstream.balance.HashFunction;
import io.aplomb.base.hash.XxHash;
import io.aplomb.base.net.IpAddress;

/**
 * Computes a server's first position on the consistent hash ring as HAProxy does (manual 5.2,
 * {@code hash-key}), so that proxies with different server lists map a key to the same server.
 */
final class RingKey {

    private RingKey() {}

    static int of(ServerRuntime server) {
        HashKey kind = server.config().hashKey();
        IpAddress address = server.address();
        if (kind == HashKey.ID || address == null) {
            return server.id() * Candidate.MAX_EFFECTIVE_WEIGHT;
        }
        int seed = kind == HashKey.ADDRESS ? 0 : HashFunction.avalanche(server.port());
        if (address.v6()) {
            return (int) XxHash.hash32(address.toBytes(), seed);
        }
        // Use the address bytes as a little-endian machine reads them from memory.
        return HashFunction.avalanche(seed + Integer.reverseBytes(address.lowBits()));
    }
}
