package io.aplomb.databases.node;

import io.aplomb.databases.model.OtherVersion;

/**
 * A request for the long work of an upgrade that leaves the server running. Immutable.
 *
 * @param id identifies the request, which is repeated until its work is done
 * @param other the version that the set does not run
 */
public record UpgradeTask(String set, String id, Kind kind, OtherVersion other) {
    /** The method of {@link Upgrader} to call. */
    public enum Kind {
        REHEARSE,
        ANALYZE,
        DISCARD
    }

    /**
     * The state of the work.
     *
     * @param conversionMs the result of a rehearsal that is done
     */
    public record State(boolean done, String progress, long conversionMs) {}
}
