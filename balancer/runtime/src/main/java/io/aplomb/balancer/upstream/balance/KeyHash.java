package io.aplomb.balancer.upstream.balance;

/**
 * Mapping from a key to a 32-bit hash, defined by the function and modifier of {@code hash-type}.
 *
 * @param avalanche whether to mix the result again; HAProxy's default for {@code consistent}
 *     without a function is sdbm with avalanche
 * @param address whether the key is an IP address ({@code source}, {@code destination}), which is
 *     folded instead of hashed
 */
public record KeyHash(HashFunction function, boolean avalanche, boolean address) {

    int of(Selection selection) {
        byte[] bytes = selection.keyBytes();
        int offset = selection.keyOffset();
        int length = selection.keyLength();
        int hash =
                address
                        ? HashFunction.foldAddress(bytes, offset, length)
                        : function.hash(bytes, offset, length);
        return avalanche ? HashFunction.avalanche(hash) : hash;
    }
}
