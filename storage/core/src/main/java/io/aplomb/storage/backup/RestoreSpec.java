package io.aplomb.storage.backup;

import java.util.List;

/**
 * The description of a restore into a source that is being created. Immutable.
 *
 * @param backup the backup to restore without a log; empty to choose one and apply its log
 * @param timeMs the time at which the log is left, or 0 for its end
 * @param definition for a database, the {@link Job#definition} of the set that gets the data
 * @param keepsNewer for files, whether those stay that are newer than their copies in the backup
 */
public record RestoreSpec(
        String job, String backup, long timeMs, List<String> definition, boolean keepsNewer) {
    /** Copies the list. */
    public RestoreSpec {
        definition = List.copyOf(definition);
    }

    /** Describes a restore that replaces whatever it meets. */
    public RestoreSpec(String job, String backup, long timeMs, List<String> definition) {
        this(job, backup, timeMs, definition, false);
    }

    /** Returns a copy with another time. For a cluster, that selects the values of the secrets. */
    public RestoreSpec at(long targetMs) {
        return new RestoreSpec(job, backup, targetMs, definition, keepsNewer);
    }

    /** Returns a copy for a source in which applications may be writing. */
    public RestoreSpec keepingNewer() {
        return new RestoreSpec(job, backup, timeMs, definition, true);
    }
}
