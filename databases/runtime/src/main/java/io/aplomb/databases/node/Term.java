package io.aplomb.databases.node;

import io.aplomb.databases.model.Phase;
import io.aplomb.databases.model.ReplicaSet;

/**
 * The period for which a node's steps stay valid: an epoch, or the election or suspension that ends
 * it. Immutable.
 */
record Term(long epoch, boolean electing) {
    static Term of(ReplicaSet set) {
        return new Term(
                set.epoch(),
                set.phase() instanceof Phase.Electing || set.phase() instanceof Phase.Suspended);
    }
}
