package io.aplomb.sites.model;

import java.util.Comparator;
import java.util.Optional;

/**
 * The permission of one site to be active. Of two tickets, the {@linkplain #supersedes later} one
 * counts. Immutable.
 *
 * @param epoch rises with each grant. It is odd for the main site and even for the other, so two
 *     sites that cannot reach each other never choose the same
 * @param revision rises within an epoch when the lease is added or removed
 * @param lossless whether the former holder has handed over all its data
 * @param lease empty if the ticket was granted by hand, and never expires
 */
public record Ticket(
        long epoch, long revision, String holder, boolean lossless, Optional<Lease> lease) {

    /**
     * A handover and a takeover can cross, and give one site two tickets of the same epoch. The one
     * that promises less then counts, so that both sites end with the same.
     */
    private static final Comparator<Ticket> ORDER =
            Comparator.comparingLong(Ticket::epoch)
                    .thenComparingLong(Ticket::revision)
                    .thenComparing(each -> each.lease().isEmpty())
                    .thenComparing(each -> !each.lossless());

    /** Returns whether this ticket is later than another. */
    public boolean supersedes(Ticket other) {
        return ORDER.compare(this, other) > 0;
    }

    /** Returns the next revision, with other terms. */
    public Ticket revised(Optional<Lease> terms) {
        return new Ticket(epoch, revision + 1, holder, lossless, terms);
    }
}
