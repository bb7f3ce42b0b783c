package io.aplomb.balancer.expr.facts;

import io.aplomb.balancer.expr.value.Value;

/** Stick table entry that a stream tracks in one of its slots (sc0, sc1, ...). */
public interface TrackedCounter {

    /** Returns the tracked key. */
    Value key();

    /** Returns the tracked entry. */
    TableEntry entry();
}
