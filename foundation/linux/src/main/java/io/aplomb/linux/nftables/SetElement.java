package io.aplomb.linux.nftables;

import io.aplomb.base.Bytes;

/** An element of a set or map. */
public sealed interface SetElement {

    /** Returns the key, in the byte order that the rule's lookup uses. */
    Bytes key();

    /** Member of a set, or start of a range in an interval set. */
    record Member(Bytes key) implements SetElement {}

    /** Exclusive end of a range in an interval set. */
    record RangeEnd(Bytes key) implements SetElement {}

    /** Entry of a map. */
    record Entry(Bytes key, Bytes value) implements SetElement {}

    /** Entry of a verdict map. */
    record Decision(Bytes key, Verdict verdict) implements SetElement {}
}
