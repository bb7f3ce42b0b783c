package io.aplomb.doctor.facts;

import java.util.List;

/**
 * The result of resolving a host name on a machine.
 *
 * @param addresses empty if the name is unknown
 * @param tookMs the duration of the lookup
 */
public record Lookup(String name, List<String> addresses, long tookMs) {
    public Lookup {
        addresses = List.copyOf(addresses);
    }
}
