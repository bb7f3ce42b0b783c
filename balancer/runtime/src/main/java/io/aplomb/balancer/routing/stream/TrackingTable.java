package io.aplomb.balancer.routing.stream;

import io.aplomb.balancer.expr.facts.TableDataType;
import io.aplomb.balancer.expr.facts.TableEntry;
import io.aplomb.balancer.expr.facts.TableView;
import io.aplomb.balancer.expr.value.Value;
import io.aplomb.balancer.model.StickTableSpec;
import org.jspecify.annotations.Nullable;

/** Stick table in which streams track keys and store servers. Thread-safe. */
public interface TrackingTable extends TableView {

    /**
     * Returns the entry for a key, creating it if needed, and pins it until released.
     *
     * @return null if the key cannot be converted to the table's type, or the table is full
     */
    @Nullable TableEntry track(Value key);

    /** Releases an entry obtained from {@link #track}. */
    void release(TableEntry entry);

    /** Adds to a counter of an entry and its associated rate, if the table stores them. */
    default void count(TableEntry entry, TableDataType type, long amount) {
        count(entry, type, 0, amount);
    }

    /** Adds to one element of an array counter. */
    void count(TableEntry entry, TableDataType type, int element, long amount);

    /** Sets a value, if the table stores it. */
    void store(TableEntry entry, TableDataType type, int index, long value);

    /** Stores a server's id and name in an entry. */
    void storeServer(TableEntry entry, long id, String serverName);

    /** Returns the stored server name, or null. */
    @Nullable String serverName(TableEntry entry);

    StickTableSpec spec();
}
