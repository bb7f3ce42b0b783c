package io.aplomb.storage.backup;

/**
 * A complete copy of a source. Immutable.
 *
 * @param snapshot restic's short identifier, by which users name the backup
 * @param series the {@link Archive#series} of the log that continues it; 0 if there is none
 * @param firstLog the number of the first log snapshot that a recovery from it needs
 */
public record Backup(
        String snapshot,
        String node,
        long startedAtMs,
        long finishedAtMs,
        long sizeBytes,
        long series,
        long firstLog,
        Trial trial) {
    /**
     * The outcome of the trial restores.
     *
     * @param verifiedAtMs when the last successful one ended; 0 if there has been none
     * @param problem why the last one failed; empty if it did not
     */
    public record Trial(long verifiedAtMs, String problem) {
        /** No trial has ended. */
        public static final Trial NONE = new Trial(0, "");
    }

    /** Returns whether the last trial restore has succeeded. */
    public boolean isVerified() {
        return trial.verifiedAtMs > 0 && trial.problem.isEmpty();
    }

    Backup afterTrial(long nowMs, String problem) {
        Trial next = new Trial(problem.isEmpty() ? nowMs : trial.verifiedAtMs, problem);
        return new Backup(
                snapshot, node, startedAtMs, finishedAtMs, sizeBytes, series, firstLog, next);
    }
}
