package io.aplomb.storage.backup;

import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Gatherers;

/** The choice of the backups and snapshots to keep. */
public final class Retention {
    private static final long HOUR_MS = 3_600_000;
    private static final long DAY_MS = 24 * HOUR_MS;
    private static final long WEEK_MS = 7 * DAY_MS;

    /** The first day of 1970 was a Thursday, and a week begins on Monday. */
    private static final long WEEK_OFFSET_MS = 3 * DAY_MS;

    /** The newest backups that have failed their trial are kept for examination. */
    private static final int KEPT_UNVERIFIED = 2;

    /** The limit for {@link JobOption#KEEP_WITHIN}. Every commit carries the list of backups. */
    private static final int MAX_RECENT = 99;

    /** The number of deletions whose files a frequent job keeps beyond the usual periods. */
    private static final int KEPT_DELETIONS = 16;

    /** An import falls back to an older description if the newest is unreadable. */
    private static final int KEPT_DESCRIPTIONS = 2;

    private Retention() {}

    /**
     * Returns the backups to keep. Only verified ones count, so the last of them always stays. A
     * backup that has passed one trial and failed a later one, perhaps because the destination was
     * unreachable, stays until it would have expired anyway.
     */
    static List<Backup> kept(List<Backup> backups, JobSettings settings) {
        Set<Backup> kept = select(backups, Backup::isVerified, settings);
        kept.addAll(select(backups, each -> each.trial().verifiedAtMs() > 0, settings));
        backups.reversed().stream()
                .takeWhile(each -> !each.isVerified())
                .filter(each -> each.trial().verifiedAtMs() == 0)
                .limit(KEPT_UNVERIFIED)
                .forEach(kept::add);
        return backups.stream().filter(kept::contains).toList();
    }

    private static Set<Backup> select(
            List<Backup> backups, Predicate<Backup> counts, JobSettings settings) {
        List<Backup> newestFirst = backups.reversed().stream().filter(counts).toList();
        Set<Backup> kept = new HashSet<>();
        newestFirst.stream().limit(settings.number(JobOption.KEEP)).forEach(kept::add);
        settings.intervalMs(JobOption.KEEP_WITHIN)
                .ifPresent(periodMs -> kept.addAll(recent(newestFirst, periodMs)));
        kept.addAll(lastOfPeriods(newestFirst, HOUR_MS, settings.number(JobOption.KEEP_HOURLY)));
        kept.addAll(lastOfPeriods(newestFirst, DAY_MS, settings.number(JobOption.KEEP_DAILY)));
        kept.addAll(lastOfPeriods(newestFirst, WEEK_MS, settings.number(JobOption.KEEP_WEEKLY)));
        if (settings.hasFiles() && settings.intervalMs(JobOption.KEEP_WITHIN).isPresent()) {
            kept.addAll(
                    aroundDeletions(
                            newestFirst.reversed().stream()
                                    .dropWhile(each -> !kept.contains(each))
                                    .toList()));
        }
        return kept;
    }

    /**
     * Returns the backups before and after the largest decreases of the size. A file that was
     * deleted soon after its creation is in no hourly or daily backup, and the time just before a
     * deletion is the one that users restore.
     */
    private static List<Backup> aroundDeletions(List<Backup> oldestFirst) {
        ToLongFunction<List<Backup>> growth =
                pair -> pair.getLast().sizeBytes() - pair.getFirst().sizeBytes();
        return oldestFirst.stream()
                .gather(Gatherers.windowSliding(2))
                .filter(pair -> growth.applyAsLong(pair) < 0)
                .sorted(Comparator.comparingLong(growth))
                .limit(KEPT_DELETIONS)
                .flatMap(List::stream)
                .toList();
    }

    /**
     * Returns the backups that restore the times of a period, which ends with the newest backup.
     * The oldest of them began before that period.
     */
    private static List<Backup> recent(List<Backup> newestFirst, long periodMs) {
        long within =
                newestFirst.stream()
                        .takeWhile(each ->
                                newestFirst.getFirst().startedAtMs() - each.startedAtMs()
                                        < periodMs)
                        .count();
        return newestFirst.stream().limit(Math.min(within + 1, MAX_RECENT)).toList();
    }

    /** Periods without a backup do not count, so nothing expires while backups fail. */
    private static List<Backup> lastOfPeriods(List<Backup> newestFirst, long periodMs, int count) {
        Map<Long, Backup> last = new LinkedHashMap<>();
        newestFirst.forEach(
                each -> last.putIfAbsent((each.startedAtMs() + WEEK_OFFSET_MS) / periodMs, each));
        return last.values().stream().limit(count).toList();
    }

    /**
     * Returns the snapshots of a job that no restore needs. No run may be active in the repository.
     * The snapshots that another cluster has written since this one imported the repository stay.
     */
    public static List<Snapshot> unneeded(Job job, Destination destination, List<Snapshot> all) {
        if (job.settings().imported()) {
            return List.of();
        }
        List<Snapshot> own =
                all.stream()
                        .filter(each -> each.belongsTo(job))
                        .filter(each ->
                                each.tag(Snapshot.OWNER).equals(destination.owner())
                                        || each.timeMs() < destination.attachedAtMs())
                        .toList();
        Set<Snapshot> needed = new HashSet<>();
        for (Backup backup : job.backups()) {
            own.stream().filter(each -> each.isPartOf(backup)).forEach(needed::add);
            needed.addAll(LogChain.of(job, backup, own, OptionalLong.empty()).snapshots());
        }
        Snapshot.descriptions(own).stream().limit(KEPT_DESCRIPTIONS).forEach(needed::add);
        return own.stream().filter(each -> !needed.contains(each)).toList();
    }
}
