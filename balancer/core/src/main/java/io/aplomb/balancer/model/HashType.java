package io.aplomb.balancer.model;

/**
 * {@code hash-type} and {@code hash-balance-factor}.
 *
 * @param balanceFactorPercent bound on a server's load relative to the average; 0 for none
 */
public record HashType(
        Method method, Function function, boolean avalanche, int balanceFactorPercent) {

    public static final HashType DEFAULT = new HashType(Method.MAP_BASED, Function.SDBM, false, 0);

    /** Whether a key goes at once to the next server when one cannot be reached. */
    public boolean hasNextServers() {
        return method == Method.MEMCACHED || method == Method.KETAMA;
    }

    /** How a hash finds its server. */
    public enum Method {
        MAP_BASED,
        CONSISTENT,
        /** As Cache::Memcached, and nginx's {@code hash}. */
        MEMCACHED,
        /** As Cache::Memcached::Fast, and nginx's {@code hash ... consistent}. */
        KETAMA
    }

    /** How a key becomes a hash. */
    public enum Function {
        SDBM,
        DJB2,
        WT6,
        CRC32,
        NONE
    }
}
