package io.aplomb.doctor.facts;

import java.util.List;

/**
 * What a name leads to on a machine.
 *
 * @param addresses none where nobody knows it
 * @param tookMs how long the answer took
 */
public record Lookup(String name, List<String> addresses, long tookMs) {
    /** Keeps a copy. */
    public Lookup {
        addresses = List.copyOf(addresses);
    }
}
