package io.aplomb.sites.model;

import java.util.List;
import java.util.Optional;

/**
 * The result of a takeover. Immutable.
 *
 * @param losses those of the copies whose age is known; none if the site had the ticket already
 */
public record Takeover(List<Loss> losses) {
    /** The result of a move that loses nothing. */
    public static final Takeover LOSSLESS = new Takeover(List.of());

    /**
     * The period whose writes a copy may lack.
     *
     * @param kind the {@linkplain Item.Kind#label label} of the item's kind
     * @param afterMs its beginning, in milliseconds since 1970
     */
    public record Loss(String kind, String name, long afterMs) {}

    /**
     * What the administrator accepts in advance.
     *
     * @param force whether the ticket is taken from a site that answers, or has a lease
     * @param confirmedOff the name of the other site, if it is known to be off
     * @param allowIncomplete whether a copy may be incomplete
     */
    public record Consent(boolean force, Optional<String> confirmedOff, boolean allowIncomplete) {}

    /** Copies the list. */
    public Takeover {
        losses = List.copyOf(losses);
    }
}
