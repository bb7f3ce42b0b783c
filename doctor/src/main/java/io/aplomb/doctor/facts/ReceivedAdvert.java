package io.aplomb.doctor.facts;

import java.util.List;

/**
 * A VRRP advert received from another master.
 *
 * @param interfaceName the receiving interface
 * @param trouble why the local instance with this VRID discards it; empty if it is accepted
 */
public record ReceivedAdvert(
        String interfaceName,
        String source,
        int virtualRouterId,
        int priority,
        List<String> addresses,
        String trouble) {
    public ReceivedAdvert {
        addresses = List.copyOf(addresses);
    }
}
