package io.aplomb.storage.backup;

import java.util.Locale;

/**
 * Work that a node is doing in a repository. While it is in the {@link Catalog}, it excludes the
 * runs that conflict with it. Immutable.
 *
 * @param job the job's name; empty for a cleaning
 * @param session the node's session, with which the run ends
 */
public record Run(String id, Kind kind, String destination, String job, String node, long session) {
    /** The kind of work. */
    public enum Kind {
        /** A backup and its trial restore. */
        BACKUP,
        /** A further trial restore. */
        VERIFY,
        /** A restore. */
        RESTORE,
        /** A copy of a database's log. */
        ARCHIVE,
        /** The removal of abandoned locks and of expired snapshots. */
        CLEAN;

        /** Returns the name that users read. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    boolean conflictsWith(Run other) {
        return destination.equals(other.destination)
                && (kind == Kind.CLEAN
                        || other.kind == Kind.CLEAN
                        || (kind == other.kind && job.equals(other.job)));
    }
}
