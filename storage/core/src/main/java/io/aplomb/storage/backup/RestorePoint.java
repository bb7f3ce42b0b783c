package io.aplomb.storage.backup;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * The latest state of a source that a repository has, up to some time. Immutable.
 *
 * @param job the job, whose definition has the database's version at the time of the backup
 * @param log the log to apply to the backup, which may be empty
 * @param stopMs the time at which the log is left, or to which files return; 0 for the latest
 */
public record RestorePoint(Job job, Backup backup, LogChain log, long stopMs) {
    /**
     * Chooses the point, unless no verified backup had ended by the target. It precedes the target
     * if the log does not reach that far.
     *
     * @param all the snapshots of the repository
     * @param targetMs empty for the latest state
     */
    public static Optional<RestorePoint> of(Job job, List<Snapshot> all, OptionalLong targetMs) {
        return job.baseFor(targetMs.orElse(Long.MAX_VALUE))
                .map(backup -> of(asOf(job, backup, all), backup, all, targetMs));
    }

    private static Job asOf(Job job, Backup backup, List<Snapshot> all) {
        return all.stream()
                .filter(each -> each.is(Snapshot.Kind.BASE) && each.isPartOf(backup))
                .findFirst()
                .map(base -> job.withDefinition(base.withOwnPrograms(job.definition())))
                .orElse(job);
    }

    private static RestorePoint of(
            Job job, Backup backup, List<Snapshot> all, OptionalLong targetMs) {
        if (job.settings().hasFiles()) {
            return new RestorePoint(job, backup, LogChain.NONE, targetMs.orElse(0));
        }
        LogChain log = LogChain.of(job, backup, all, targetMs);
        if (log.untilMs() < backup.finishedAtMs()) {
            return new RestorePoint(job, backup, LogChain.NONE, 0);
        }
        boolean toEnd = targetMs.isEmpty() && !log.endsEarly(job, backup, all);
        return new RestorePoint(
                job,
                backup,
                log,
                toEnd ? 0 : Math.min(targetMs.orElse(Long.MAX_VALUE), log.untilMs()));
    }

    /** Returns the backup, and then those that {@linkplain Job#following complete its files}. */
    public List<Backup> backups() {
        return Stream.concat(Stream.of(backup), job.following(backup, stopMs).stream()).toList();
    }

    /** Returns a time such that the restored source has every earlier write. */
    public long untilMs() {
        if (job.settings().hasFiles()) {
            return Math.min(backups().getLast().untilMs(), stopMs == 0 ? Long.MAX_VALUE : stopMs);
        }
        return stopMs != 0 ? stopMs : Math.max(backup.startedAtMs(), log.untilMs());
    }

    /** Returns the restore that leads to this point. */
    public RestoreSpec spec(List<String> definition) {
        boolean isAlone = log.snapshots().isEmpty() && stopMs == 0;
        return new RestoreSpec(job.name(), isAlone ? backup.snapshot() : "", stopMs, definition);
    }
}
