package io.aplomb.balancer.expr.facts;

import io.aplomb.balancer.expr.value.SampleType;
import io.aplomb.balancer.expr.value.Value;
import org.jspecify.annotations.Nullable;

/** Access to a stick table by key. */
public interface TableView {

    String name();

    /** Returns the key type: IPV4, IPV6, SINT, STR or BIN. */
    SampleType keyType();

    /** Returns the entry for the key, or null. The key is first cast to the table's key type. */
    @Nullable TableEntry lookup(Value key);

    /**
     * Returns the entry for the key, creating it if necessary. Returns null if the table is full of
     * entries in use.
     */
    @Nullable TableEntry obtain(Value key);

    /** Returns the number of entries in use. */
    long used();

    /** Returns the number of free entries. */
    long available();
}
