package io.aplomb.balancer.state;

import io.aplomb.balancer.model.BackendPart;
import io.aplomb.balancer.model.Balance;
import io.aplomb.balancer.model.HashType;
import io.aplomb.balancer.upstream.balance.Balancer;
import io.aplomb.balancer.upstream.balance.Balancers;
import io.aplomb.balancer.upstream.balance.HashFunction;
import io.aplomb.balancer.upstream.balance.KeyHash;

/** Factory that creates the balancer for a backend's configured algorithm. */
final class BalancerFactory {

    private BalancerFactory() {}

    static Balancer<ServerRuntime> of(BackendPart part) {
        HashType hash = part.hashType();
        return switch (part.balance()) {
            case Balance.RoundRobin _ -> Balancers.roundRobin();
            case Balance.SmoothRoundRobin _ -> Balancers.smoothRoundRobin();
            case Balance.StaticRoundRobin _ -> Balancers.staticRoundRobin();
            case Balance.LeastConnections _ -> Balancers.leastConnections();
            case Balance.LeastTime _ -> Balancers.leastTime(server -> server.feedback().timeUs());
            case Balance.LoadHeader _ ->
                    Balancers.reportedLoad(server -> server.feedback().loadPercent());
            case Balance.First _ -> Balancers.first();
            case Balance.Random random ->
                    Balancers.random(random.draws(), hash.balanceFactorPercent());
            case Balance.ShortestExpectedDelay _ -> Balancers.shortestExpectedDelay();
            case Balance.NeverQueue _ -> Balancers.neverQueue();
            case Balance.Lblc _ -> Balancers.locality(Balancers.DEFAULT_LOCALITY_EXPIRE_MS);
            case Balance.Lblcr _ ->
                    Balancers.replicatedLocality(Balancers.DEFAULT_LOCALITY_EXPIRE_MS);
            case Balance.AddressHash _ -> Balancers.addressHash();
            case Balance.Source _, Balance.Destination _ -> keyed(hash, true);
            case Balance.Uri _,
                    Balance.UrlParameter _,
                    Balance.Header _,
                    Balance.RdpCookie _,
                    Balance.Hash _ ->
                    keyed(hash, false);
        };
    }

    private static Balancer<ServerRuntime> keyed(HashType hash, boolean address) {
        KeyHash keyHash = new KeyHash(function(hash.function()), hash.avalanche(), address);
        return switch (hash.method()) {
            case MAP_BASED -> Balancers.mapHash(keyHash);
            case MEMCACHED -> Balancers.memcachedHash();
            case KETAMA -> Balancers.ketamaHash();
            case CONSISTENT -> Balancers.consistentHash(keyHash, hash.balanceFactorPercent());
        };
    }

    private static HashFunction function(HashType.Function function) {
        return switch (function) {
            case SDBM -> HashFunction.SDBM;
            case DJB2 -> HashFunction.DJB2;
            case WT6 -> HashFunction.WT6;
            case CRC32 -> HashFunction.CRC32;
            case NONE -> HashFunction.NONE;
        };
    }
}
