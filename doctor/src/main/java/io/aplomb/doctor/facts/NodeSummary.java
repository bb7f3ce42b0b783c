package io.aplomb.doctor.facts;

import java.util.List;

/**
 * The attributes by which machines are compared.
 *
 * @param atMs the machine's clock when it responded, in epoch milliseconds
 * @param tookMs the duration of its examination up to then
 * @param zone its time zone
 * @param names the cluster's node names, as resolved on that machine
 */
public record NodeSummary(
        String machine, String version, long atMs, long tookMs, String zone, List<Lookup> names) {
    public NodeSummary {
        names = List.copyOf(names);
    }
}
