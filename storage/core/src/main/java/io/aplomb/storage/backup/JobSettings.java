package io.aplomb.storage.backup;

import io.aplomb.base.ValueSyntax;
import java.util.Collections;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * The administrator's settings of a job. Immutable.
 *
 * @param id a random identifier, which marks the job's snapshots
 * @param options the valid values that were set, by {@link JobOption#label}
 * @param sinceMs when the job was created, or scheduled after an import
 * @param imported whether another cluster has made the backups, so that this one only reads them
 */
public record JobSettings(
        String name,
        String id,
        Source source,
        String destination,
        Map<String, String> options,
        long sinceMs,
        boolean imported) {
    /** Copies the map. */
    public JobSettings {
        options = Collections.unmodifiableMap(new TreeMap<>(options));
    }

    /** Returns the value of an option or its default. */
    public String text(JobOption option) {
        return options.getOrDefault(option.label(), option.defaultValue());
    }

    int number(JobOption option) {
        return Integer.parseInt(text(option));
    }

    /** Returns the value of an option that is an interval, or empty if it is off or unset. */
    public OptionalLong intervalMs(JobOption option) {
        return ValueSyntax.intervalMs(text(option));
    }

    /** Returns the KiB per second to which a backup and its trial restore are limited. */
    public OptionalInt bandwidthKib() {
        return text(JobOption.BANDWIDTH).equals("off")
                ? OptionalInt.empty()
                : OptionalInt.of(number(JobOption.BANDWIDTH));
    }

    /** Returns whether the source is a directory or a volume. */
    public boolean hasFiles() {
        return source instanceof Source.Directory || source instanceof Source.SharedVolume;
    }

    /**
     * Returns whether files are backed up more than once a day. Such a job makes no backup of
     * unchanged files, and its trial restores extract only the changes.
     */
    public boolean isFrequent() {
        return hasFiles() && intervalMs(JobOption.EVERY).orElse(Schedule.DAY_MS) < Schedule.DAY_MS;
    }

    /** Returns whether the source is a database whose log is to be archived. */
    public boolean archivesLog() {
        return !imported && hasLog();
    }

    /** Returns whether the source is a database and the archiving has not been switched off. */
    boolean hasLog() {
        return source instanceof Source.Database && intervalMs(JobOption.ARCHIVE_EVERY).isPresent();
    }
}
