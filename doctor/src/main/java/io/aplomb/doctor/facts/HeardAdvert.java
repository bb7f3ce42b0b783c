package io.aplomb.doctor.facts;

import java.util.List;

/**
 * An advert of another virtual router's Master.
 *
 * @param interfaceName where it was heard
 * @param trouble why the instance here that has its number throws it away; empty where it counts
 */
public record HeardAdvert(
        String interfaceName,
        String source,
        int virtualRouterId,
        int priority,
        List<String> addresses,
        String trouble) {
    /** Keeps a copy. */
    public HeardAdvert {
        addresses = List.copyOf(addresses);
    }
}
