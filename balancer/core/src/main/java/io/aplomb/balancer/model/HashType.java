package io.aplomb.balancer.model;

/**
 * {@code hash-type} and {@code hash-balance-factor}.
 *
 * @param balanceFactorPercent bound on a server's load relative to the average; 0 for none
 */
public record HashType(
        Method method, Function function, boolean avalanche, int balanceFactorPercent) {

    public static final HashType DEFAULT = new HashType(Method.MAP_BASED, Function.SDBM, false, 0);

    /** Returns whether a key moves directly to the next server if its server is unreachable. */
    public boolean hasNextServers() {
        return method == Method.MEMCACHED || method == Method.KETAMA;
    }

    /** Method of mapping a hash to a server. */
    public enum Method {
        MAP_BASED,
        CONSISTENT,
        /** Compatible with Cache::Memcached and nginx's {@code hash}. */
        MEMCACHED,
        /** Compatible with Cache::Memcached::Fast and nginx's {@code hash ... consistent}. */
        KETAMA
    }

    /** Hash function applied to the key. */
    public enum Function {
        SDBM,
        DJB2,
        WT6,
        CRC32,
        NONE
    }
}
