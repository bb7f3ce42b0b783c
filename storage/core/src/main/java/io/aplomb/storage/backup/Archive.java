package io.aplomb.storage.backup;

/**
 * The progress of the archiving of a database's log. Immutable.
 *
 * @param series the time at which the current unbroken sequence of log began; 0 if there is none
 * @param next the number of the next log snapshot
 * @param position the end of the archived log, in the engine's notation; empty if there is none
 * @param untilMs the latest time to which the archived log reaches
 */
public record Archive(long series, long next, String position, long untilMs, Attempts attempts) {
    /** Nothing has been archived. */
    public static final Archive NONE = new Archive(0, 0, "", 0, Attempts.NONE);

    /**
     * Returns the state after one more snapshot.
     *
     * @param continues whether the snapshot begins at or before {@link #position}
     */
    public Archive advanced(String end, long endMs, boolean continues) {
        long nextSeries = continues && series != 0 ? series : Math.max(endMs, series + 1);
        return new Archive(nextSeries, next + 1, end, endMs, attempts);
    }

    Archive with(Attempts changed) {
        return new Archive(series, next, position, untilMs, changed);
    }
}
