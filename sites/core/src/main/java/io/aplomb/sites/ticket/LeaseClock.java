package io.aplomb.sites.ticket;

import io.aplomb.sites.model.Lease;
import io.aplomb.sites.model.Ticket;
import org.jspecify.annotations.Nullable;

/**
 * One node's record of the renewals of its site's lease. Times are in milliseconds on a monotonic
 * clock. Pure, and not thread-safe.
 */
public final class LeaseClock {

    /** The time that a node has for its first renewal. {@link Lease#marginSeconds} covers it. */
    public static final long FIRST_RENEWAL_MS = 10_000;

    /** The same after one start that ended without a renewal. After two, there is none. */
    private static final long SECOND_CHANCE_MS = 3_000;

    private @Nullable Ticket known;
    private long allowanceMs;
    private long knownSinceMs;
    private long renewedEpoch;
    private long validUntilMs;

    /** Creates the record of a process whose predecessor, if any, had a valid lease. */
    public LeaseClock() {
        this(0);
    }

    /**
     * Creates a record. A daemon that keeps crashing must not get the full time at each start, or
     * it would never enforce the lease.
     *
     * @param unrenewedStarts the number of directly preceding processes that got no renewal
     */
    public LeaseClock(int unrenewedStarts) {
        this.allowanceMs =
                switch (unrenewedStarts) {
                    case 0 -> FIRST_RENEWAL_MS;
                    case 1 -> SECOND_CHANCE_MS;
                    default -> 0;
                };
    }

    /**
     * Records a renewal.
     *
     * @param untilMs the time at which it was requested, plus its duration
     */
    public void renewed(long epoch, long untilMs) {
        if (epoch > renewedEpoch || (epoch == renewedEpoch && untilMs > validUntilMs)) {
            renewedEpoch = epoch;
            validUntilMs = untilMs;
        }
    }

    /** Returns the time for which the renewals of an epoch are still valid, or 0. */
    public long remainingMs(long epoch, long nowMs) {
        return epoch == renewedEpoch ? Math.max(0, validUntilMs - nowMs) : 0;
    }

    /** Returns the state of a ticket's lease. */
    public LeaseState state(Ticket ticket, long nowMs) {
        if (!ticket.equals(known)) {
            allowanceMs = known == null ? allowanceMs : FIRST_RENEWAL_MS;
            known = ticket;
            knownSinceMs = nowMs;
        }
        if (ticket.lease().isEmpty() || remainingMs(ticket.epoch(), nowMs) > 0) {
            return LeaseState.VALID;
        }
        return nowMs - knownSinceMs < allowanceMs ? LeaseState.UNKNOWN : LeaseState.EXPIRED;
    }
}
