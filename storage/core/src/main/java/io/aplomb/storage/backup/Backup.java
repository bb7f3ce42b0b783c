package io.aplomb.storage.backup;

import java.util.function.UnaryOperator;

/**
 * A complete copy of a source. Immutable.
 *
 * @param snapshot restic's short identifier, by which users name the backup
 * @param series the {@link Archive#series} of the log that continues it; 0 if there is none
 * @param firstLog the number of the first log snapshot that a recovery from it needs
 * @param diverged whether it has writes that a failover has lost, so that the later log of its
 *     series does not continue it
 */
public record Backup(
        String snapshot,
        String node,
        long startedAtMs,
        long finishedAtMs,
        long sizeBytes,
        long series,
        long firstLog,
        Details details,
        boolean diverged,
        Trial trial) {
    /**
     * The properties that depend on the kind of source.
     *
     * @param supplement the snapshot with what restic omits of a directory, or with the directory
     *     that a backup of the cluster includes; empty if there is none
     * @param vanishedFiles the number of files that were removed before they could be read
     * @param position the end of a database's log after the copy, in the engine's notation; empty
     *     if it is unknown
     * @param included the job's {@link JobOption#INCLUDE} when the backup began
     * @param fingerprint a digest, taken before the copy, of the attributes of all files or of the
     *     cluster's secrets; empty if it is unknown
     * @param unchangedAtMs when the files last had that fingerprint again; 0 if they have not
     */
    public record Details(
            String supplement,
            long vanishedFiles,
            String position,
            String included,
            String fingerprint,
            long unchangedAtMs) {
        /** The details of a backup of the cluster. */
        public static final Details NONE = new Details("", 0, "", "", "", 0);

        private Details with(String nextSupplement, long nextUnchangedAtMs) {
            return new Details(
                    nextSupplement,
                    vanishedFiles,
                    position,
                    included,
                    fingerprint,
                    nextUnchangedAtMs);
        }
    }

    /**
     * The outcome of the trial restores.
     *
     * @param verifiedAtMs when the last successful one ended; 0 if there has been none
     * @param problem why the last one failed; empty if it did not
     */
    public record Trial(long verifiedAtMs, String problem) {
        /** No trial has ended. */
        public static final Trial NONE = new Trial(0, "");

        private static final String DAMAGED = "it depends on damaged data";
    }

    /** Returns whether the last trial restore has succeeded. */
    public boolean isVerified() {
        return trial.verifiedAtMs > 0 && trial.problem.isEmpty();
    }

    /** Returns whether it had been verified until damage to its repository was found. */
    public boolean isDamaged() {
        return trial.problem.equals(Trial.DAMAGED);
    }

    /** Returns a time such that the copy has every earlier change of its source. */
    public long untilMs() {
        return Math.max(startedAtMs, details.unchangedAtMs);
    }

    Backup afterTrial(long nowMs, String problem) {
        return with(diverged, new Trial(problem.isEmpty() ? nowMs : trial.verifiedAtMs, problem));
    }

    /**
     * Returns the backup after its data has been found complete or damaged. The outcome of a failed
     * trial is kept, because it may have another cause.
     */
    Backup afterExamination(boolean complete) {
        return isVerified() || isDamaged()
                ? with(diverged, new Trial(trial.verifiedAtMs, complete ? "" : Trial.DAMAGED))
                : this;
    }

    Backup copied(UnaryOperator<String> copies) {
        String supplement = details.supplement.isEmpty() ? "" : copies.apply(details.supplement);
        return with(copies.apply(snapshot), details.with(supplement, details.unchangedAtMs));
    }

    Backup unchangedAt(long timeMs) {
        return with(snapshot, details.with(details.supplement, timeMs));
    }

    private Backup with(String nextSnapshot, Details next) {
        return new Backup(
                nextSnapshot,
                node,
                startedAtMs,
                finishedAtMs,
                sizeBytes,
                series,
                firstLog,
                next,
                diverged,
                trial);
    }

    Backup afterDivergence() {
        return with(true, trial);
    }

    private Backup with(boolean nowDiverged, Trial next) {
        return new Backup(
                snapshot,
                node,
                startedAtMs,
                finishedAtMs,
                sizeBytes,
                series,
                firstLog,
                details,
                nowDiverged,
                next);
    }
}
