package io.aplomb.storage.backup;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The backups of one source to one destination. Immutable.
 *
 * @param definition the options of {@code aplomb db setup} that create the source again, if it is a
 *     database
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
     * @param archiveLate whether the archived log is too old
     */
    public record Alerts(boolean overdue, boolean archiveLate) {
        static final Alerts NONE = new Alerts(false, false);
    }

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
        return lastVerifiedBy(Long.MAX_VALUE);
    }

    /** Returns the newest verified backup that had ended by a time. */
    public Optional<Backup> lastVerifiedBy(long timeMs) {
        return backups.reversed().stream()
                .filter(each -> each.isVerified() && each.finishedAtMs() <= timeMs)
                .findFirst();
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
                backups.stream()
                        .map(
                                each ->
                                        each.snapshot().equals(snapshot)
                                                ? each.afterTrial(nowMs, problem)
                                                : each)
                        .toList();
        List<Backup> kept = settings.imported() ? all : Retention.kept(all, settings);
        return new Job(settings, definition, kept, attempts, archive, alerts);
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
