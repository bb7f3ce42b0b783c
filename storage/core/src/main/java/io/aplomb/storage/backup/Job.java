package io.aplomb.storage.backup;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The backups of one source to one destination. Immutable.
 *
 * @param definition the options of {@code aplomb db create} that create the source again, if it is
 *     a database
 * @param backups the retained backups, oldest first
 * @param attempts the outcome of the latest backups
 */
public record Job(
        JobSettings settings,
        List<String> definition,
        List<Backup> backups,
        Attempts attempts,
        Archive archive,
        Alerts alerts) {
    /**
     * The conditions of which the administrator has been alerted.
     *
     * @param overdue whether the last verified backup is too old
     * @param archiveLate whether the log is not being archived
     * @param awaitedSinceMs since when the set has been served although none of its log is
     *     archived; 0 if that is not so
     * @param changedAtMs when a node last found a change that needs a backup at once; 0 if none has
     */
    public record Alerts(
            boolean overdue, boolean archiveLate, long awaitedSinceMs, long changedAtMs) {
        static final Alerts NONE = new Alerts(false, false, 0, 0);
    }

    /**
     * A frequent job meets most restarts of its machine, and repeats its backup within a minute.
     */
    private static final int TOLERATED_FAILURES = 2;

    /** Copies the lists. */
    public Job {
        definition = List.copyOf(definition);
        backups = List.copyOf(backups);
    }

    /** Returns a job without backups. */
    public static Job create(JobSettings settings) {
        return new Job(settings, List.of(), List.of(), Attempts.NONE, Archive.NONE, Alerts.NONE);
    }

    /** Returns the name. */
    public String name() {
        return settings.name();
    }

    /** Returns the backup with an identifier. */
    public Optional<Backup> find(String snapshot) {
        return backups.stream().filter(each -> each.snapshot().equals(snapshot)).findFirst();
    }

    /** Returns the newest verified backup. */
    public Optional<Backup> lastVerified() {
        return backups.reversed().stream().filter(Backup::isVerified).findFirst();
    }

    /**
     * Returns the backup from which a time is restored: the newest verified one that had ended by
     * then. If that has diverged from the log, an earlier one that the log continues is preferred.
     */
    public Optional<Backup> baseFor(long timeMs) {
        List<Backup> newestFirst =
                backups.reversed().stream()
                        .filter(each -> each.isVerified() && each.finishedAtMs() <= timeMs)
                        .toList();
        return newestFirst.stream()
                .filter(each ->
                        !each.diverged() && each.series() == newestFirst.getFirst().series())
                .findFirst()
                .or(() -> newestFirst.stream().findFirst());
    }

    /**
     * Returns the later backups that may have files of a time which its {@link #baseFor base}
     * lacks, oldest first. The last one is the first that began at or after that time.
     */
    public List<Backup> following(Backup base, long timeMs) {
        List<Backup> found = new ArrayList<>();
        long reachedMs = base.untilMs();
        for (Backup each : backups) {
            if (settings.hasFiles()
                    && reachedMs < timeMs
                    && each.isVerified()
                    && each.startedAtMs() > base.startedAtMs()) {
                found.add(each);
                reachedMs = each.untilMs();
            }
        }
        return List.copyOf(found);
    }

    /** Returns the failures since the last backup, without those that a frequent job tolerates. */
    public int lastingFailures() {
        return Math.max(0, attempts.failures() - (settings.isFrequent() ? TOLERATED_FAILURES : 0));
    }

    /**
     * Returns the backup from which the next one takes the unchanged files. There is none after a
     * failed trial or a lasting failure, whose cause may be damage to that backup.
     */
    public Optional<Backup> parent() {
        return backups.reversed().stream()
                .filter(each -> !each.trial().equals(Backup.Trial.NONE))
                .findFirst()
                .filter(last -> last.isVerified() && lastingFailures() == 0);
    }

    /** Records that the source still had the fingerprint of a backup at a time. */
    public Job withUnchanged(String snapshot, long timeMs) {
        List<Backup> all =
                changed(each -> each.snapshot().equals(snapshot), each -> each.unchangedAt(timeMs));
        return new Job(settings, definition, all, attempts, archive, alerts);
    }

    /**
     * Records a change that needs a backup at once, if the job has a schedule and knows of none.
     *
     * @param isOutdated tests whether the last verified backup lacks a change
     */
    public Job withChange(Predicate<Backup> isOutdated, long nowMs) {
        return !settings.imported()
                        && settings.intervalMs(JobOption.EVERY).isPresent()
                        && !Schedule.lacksChange(this)
                        && lastVerified().filter(isOutdated).isPresent()
                ? with(new Alerts(alerts.overdue, alerts.archiveLate, alerts.awaitedSinceMs, nowMs))
                : this;
    }

    /** Returns the job as a cluster sees it that has found it in a repository. */
    public Job imported(String localName, String destination) {
        JobSettings foreign =
                new JobSettings(
                        localName,
                        settings.id(),
                        settings.source(),
                        destination,
                        settings.options(),
                        settings.sinceMs(),
                        true);
        return new Job(foreign, definition, backups, Attempts.NONE, Archive.NONE, Alerts.NONE);
    }

    /**
     * Returns a copy with more options set. An imported job becomes this cluster's own only if
     * there are none, since its retention then removes the other cluster's backups.
     */
    public Job configured(Map<String, String> options, long nowMs) {
        Map<String, String> all = new TreeMap<>(settings.options());
        all.putAll(options);
        long sinceMs = settings.imported() ? nowMs : settings.sinceMs();
        JobSettings next =
                new JobSettings(
                        name(),
                        settings.id(),
                        settings.source(),
                        settings.destination(),
                        all,
                        sinceMs,
                        settings.imported() && !options.isEmpty());
        return new Job(
                next,
                definition,
                backups,
                attempts,
                next.archivesLog() ? archive : Archive.NONE,
                alerts);
    }

    /** Returns a copy with other settings. It keeps the identifier that marks its snapshots. */
    Job continuedWith(JobSettings own) {
        JobSettings next =
                new JobSettings(
                        name(),
                        settings.id(),
                        own.source(),
                        own.destination(),
                        own.options(),
                        own.sinceMs(),
                        false);
        return new Job(next, definition, backups, attempts, archive, alerts);
    }

    /** Returns a copy with another source. */
    public Job withSource(Source source) {
        JobSettings next =
                new JobSettings(
                        name(),
                        settings.id(),
                        source,
                        settings.destination(),
                        settings.options(),
                        settings.sinceMs(),
                        settings.imported());
        return new Job(next, definition, backups, attempts, archive, alerts);
    }

    /** Returns a copy whose database is restored into a set with another definition. */
    public Job withDefinition(List<String> changed) {
        return new Job(settings, changed, backups, attempts, archive, alerts);
    }

    /**
     * Returns a copy with only some backups, whose snapshots have been copied to another
     * repository.
     *
     * @param copies returns the short identifier of a snapshot's copy
     */
    public Job withOnly(List<Backup> some, UnaryOperator<String> copies) {
        List<Backup> all = some.stream().map(each -> each.copied(copies)).toList();
        return new Job(settings, definition, all, attempts, archive, alerts);
    }

    /** Returns a copy that also has those of some backups which it does not list. */
    public Job withEarlier(List<Backup> others) {
        List<Backup> all =
                Stream.concat(
                                backups.stream(),
                                others.stream().filter(each -> find(each.snapshot()).isEmpty()))
                        .sorted(Comparator.comparingLong(Backup::startedAtMs))
                        .toList();
        return new Job(settings, definition, all, attempts, archive, alerts);
    }

    /** Returns a copy with a backup whose programs have all succeeded. It is not verified yet. */
    public Job withBackup(Backup added, List<String> currentDefinition) {
        List<Backup> all = Stream.concat(backups.stream(), Stream.of(added)).toList();
        return new Job(settings, currentDefinition, all, attempts, archive, alerts);
    }

    /**
     * Records a trial restore, which has succeeded if the problem is empty, and applies retention.
     */
    public Job withTrial(String snapshot, long nowMs, String problem) {
        List<Backup> all =
                changed(
                        each -> each.snapshot().equals(snapshot),
                        each -> each.afterTrial(nowMs, problem));
        List<Backup> kept = settings.imported() ? all : Retention.kept(all, settings);
        return new Job(settings, definition, kept, attempts, archive, alerts);
    }

    /** Records, for some backups by identifier, whether the repository has all of their data. */
    public Job withExamined(Map<String, Boolean> complete) {
        List<Backup> all =
                changed(
                        each -> complete.containsKey(each.snapshot()),
                        each ->
                                each.afterExamination(
                                        complete.getOrDefault(each.snapshot(), false)));
        return new Job(settings, definition, all, attempts, archive, alerts);
    }

    /** Returns the positions of the backups that the log being archived is believed to continue. */
    public Set<String> continuedPositions() {
        return backups.stream()
                .filter(each -> each.series() == archive.series() && !each.diverged())
                .map(each -> each.details().position())
                .filter(position -> !position.isEmpty())
                .collect(Collectors.toSet());
    }

    /** Records that the primary lacks the writes before some {@link #continuedPositions}. */
    public Job withLost(Set<String> positions) {
        List<Backup> all =
                changed(
                        each -> positions.contains(each.details().position()),
                        Backup::afterDivergence);
        return new Job(settings, definition, all, attempts, archive, alerts);
    }

    private List<Backup> changed(Predicate<Backup> selected, UnaryOperator<Backup> change) {
        return backups.stream()
                .map(each -> selected.test(each) ? change.apply(each) : each)
                .toList();
    }

    /** Returns a copy with another state of the log's archive. */
    public Job with(Archive changed) {
        return new Job(settings, definition, backups, attempts, changed, alerts);
    }

    Job with(Attempts changed) {
        return new Job(settings, definition, backups, changed, archive, alerts);
    }

    Job with(Alerts changed) {
        return new Job(settings, definition, backups, attempts, archive, changed);
    }
}
