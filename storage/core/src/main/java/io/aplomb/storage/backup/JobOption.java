package io.aplomb.storage.backup;

import io.aplomb.base.Setting;
import io.aplomb.base.ValueSyntax;

/** A setting of a job. All of them can be changed at any time. */
public enum JobOption implements Setting {
    EVERY("1d", ValueSyntax.INTERVAL_OR_OFF, "the interval between backups, or off"),
    AT("02:00", ValueSyntax.TIME_OF_DAY, "the time of day, in UTC, from which the intervals count"),
    // The counts have two digits, because every commit carries the list of backups.
    KEEP("7", ValueSyntax.ONE_TO_99, "the number of newest verified backups to keep"),
    KEEP_WITHIN(
            "off",
            ValueSyntax.INTERVAL_OR_OFF,
            "the period of which all verified backups are kept, up to 99, or off"),
    KEEP_HOURLY("0", ValueSyntax.ZERO_TO_99, "the hours of which the last verified backup is kept"),
    KEEP_DAILY("7", ValueSyntax.ZERO_TO_99, "the days of which the last verified backup is kept"),
    KEEP_WEEKLY("4", ValueSyntax.ZERO_TO_99, "the weeks of which the last verified backup is kept"),
    MAX_AGE(
            "",
            ValueSyntax.INTERVAL_OR_OFF,
            "the age of the last verified backup that causes an alert (two intervals)"),
    ARCHIVE_EVERY(
            "1m",
            ValueSyntax.INTERVAL_OR_OFF,
            "the interval between copies of a database's log, or off"),
    BANDWIDTH(
            "off",
            ValueSyntax.LARGE_COUNT_OR_OFF,
            "the KiB per second of a backup and its trial restore, or off"),
    EXCLUDE("", ValueSyntax.TEXT, "restic patterns, separated by commas, of files to leave out"),
    INCLUDE("", ValueSyntax.PATH, "a directory of every node to add to a backup of the cluster"),
    INCLUDE_FILE(
            "", ValueSyntax.ANY_PATH_OR_EMPTY, "a small text file to add to it, if a node has it"),
    SCRATCH_DIRECTORY("/var/tmp", ValueSyntax.PATH, "the directory for trial restores");

    private final Spec spec;

    JobOption(String defaultValue, ValueSyntax syntax, String description) {
        spec = new Spec(defaultValue, syntax, description);
    }

    @Override
    public Spec spec() {
        return spec;
    }
}
