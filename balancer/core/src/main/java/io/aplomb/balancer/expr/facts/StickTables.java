package io.aplomb.balancer.expr.facts;

import org.jspecify.annotations.Nullable;

/** Stick tables accessible to a stream. */
public interface StickTables {

    /** Returns the table with this name, declared in a proxy or a peers section, or null. */
    @Nullable TableView table(String name);

    /** Returns the counter tracked in slot {@code sc<index>}, or null. */
    @Nullable TrackedCounter tracked(int index);
}
