package io.aplomb.sites.model;

/**
 * The terms under which a ticket expires. Immutable.
 *
 * @param seconds the time for which a renewal is valid, from when it was requested
 * @param marginSeconds the further time after which the holder's servers are known to have stopped
 */
public record Lease(long seconds, long marginSeconds) {

    /** Returns the milliseconds after a renewal from which another site may be active. */
    public long takeoverMs() {
        return (seconds + marginSeconds) * 1000;
    }
}
