package io.aplomb.balancer.state;

import io.aplomb.balancer.model.Server.HashKey;
import io.aplomb.balancer.upstream.balance.Candidate;
import io.aplomb.balancer.upstream.balance.HashFunction;
import io.aplomb.base.hash.XxHash;
import io.aplomb.base.net.IpAddress;

/**
 * The first place of a server on the ring of consistent hashing (manual 5.2 {@code hash-key}), as
 * HAProxy makes it: several proxies whose lists of servers differ agree on the server of a key.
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
        // The octets of the address as they lie in the memory of a little-endian machine.
        return HashFunction.avalanche(seed + Integer.reverseBytes(address.lowBits()));
    }
}
