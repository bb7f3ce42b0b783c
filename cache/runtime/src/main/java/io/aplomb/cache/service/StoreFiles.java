package io.aplomb.cache.service;

import io.aplomb.base.Clock;
import io.aplomb.cache.store.Store;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * The stores that this process has open in files. A reload prepares its caches while the previous
 * ones still serve, and must not open their files again. Thread-safe.
 */
final class StoreFiles {
    private static final Map<String, Store> OPEN = new HashMap<>();

    private StoreFiles() {}

    /** Returns the store of a file, which is opened unless it is open with the same limits. */
    static synchronized Store open(String file, Store.Limits limits, long heapBytes, Clock clock)
            throws IOException {
        Store store = OPEN.get(file);
        if (store == null || !store.limits().equals(limits)) {
            store = Store.open(Path.of(file), limits, heapBytes, clock);
            OPEN.put(file, store);
        }
        return store;
    }

    /** Closes a store, whether or not it has a file. */
    static synchronized void close(Store store) {
        OPEN.values().remove(store);
        store.close();
    }
}
