package io.aplomb.balancer.model;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A {@code stick-table} line.
 *
 * @param keyLength the size in bytes of a string or binary key
 * @param size the maximum number of entries
 * @param expireMs 0 for no expiry
 * @param peers the name of the peers section, or null
 * @param serversByAddress {@code srvkey addr}
 */
public record StickTableSpec(
        String name,
        KeyType keyType,
        int keyLength,
        int size,
        long expireMs,
        boolean noPurge,
        @Nullable String peers,
        List<Store> stores,
        boolean serversByAddress) {

    public StickTableSpec {
        stores = List.copyOf(stores);
    }

    /** Returns a copy that also stores a server's ID and name. */
    public StickTableSpec withServerStores() {
        List<Store> all = new ArrayList<>(stores);
        for (String type : List.of("server_id", "server_key")) {
            if (stores.stream().noneMatch(store -> store.type().equals(type))) {
                all.add(new Store(type, 0, 1));
            }
        }
        return new StickTableSpec(
                name, keyType, keyLength, size, expireMs, noPurge, peers, all, serversByAddress);
    }

    /** Type of the table's keys. */
    public enum KeyType {
        IP,
        IPV6,
        INTEGER,
        STRING,
        BINARY
    }

    /**
     * A {@code store} item, named as in the manual ({@code conn_rate}).
     *
     * @param periodMs the period of a rate, 0 for counters
     * @param elements the size of an array type ({@code gpc(N)}), otherwise 1
     */
    public record Store(String type, long periodMs, int elements) {}
}
