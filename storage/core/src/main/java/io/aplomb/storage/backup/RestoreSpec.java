package io.aplomb.storage.backup;

import java.util.List;

/**
 * The description of a restore into a source that is being created. Immutable.
 *
 * @param backup the backup to restore without a log; empty to choose one and apply its log
 * @param timeMs the time at which the log is left, or 0 for its end
 * @param definition for a database, the {@link Job#definition} of the set that gets the data
 */
public record RestoreSpec(String job, String backup, long timeMs, List<String> definition) {
    /** Copies the list. */
    public RestoreSpec {
        definition = List.copyOf(definition);
    }
}
