package io.aplomb.databases.failover;

import io.aplomb.databases.model.Component;
import java.util.Set;
import java.util.TreeSet;

/** Operations on the immutable sets of node names in a {@link Component}. */
final class Sets {
    private Sets() {}

    static Set<String> with(Set<String> names, String added) {
        Set<String> all = new TreeSet<>(names);
        all.add(added);
        return all;
    }

    static Set<String> without(Set<String> names, String removed) {
        Set<String> all = new TreeSet<>(names);
        all.remove(removed);
        return all;
    }
}
