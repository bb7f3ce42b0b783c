package io.aplomb.doctor.facts;

import java.util.List;

/**
 * What machines are compared by.
 *
 * @param atMs its clock when it answered, in milliseconds since 1970
 * @param tookMs how long it had examined itself by then
 * @param zone its time zone
 * @param names of the cluster's nodes as they are resolved there
 */
public record Card(
        String machine, String version, long atMs, long tookMs, String zone, List<Lookup> names) {
    /** Keeps a copy. */
    public Card {
        names = List.copyOf(names);
    }
}
