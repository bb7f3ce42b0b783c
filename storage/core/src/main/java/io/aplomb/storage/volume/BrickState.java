package io.aplomb.storage.volume;

import io.aplomb.api.platform.VolumeStatus.CopyState;

/** The state of a brick, as its server observes it. */
public enum BrickState {
    /** Its process runs and has clients. */
    ONLINE,
    /** Its files are there, but it has no process. */
    STOPPED,
    /** Its process runs, but nothing connects to it. */
    UNCONNECTED,
    /** Its directory does not exist, usually because the disk is not mounted. */
    MISSING,
    /** Its directory exists but is no brick: it is a bare mount point, or on a new disk. */
    EMPTY,
    /** Its server has not reported. */
    UNKNOWN;

    /** Returns whether the brick's files are absent. */
    public boolean lacksDisk() {
        return this == MISSING || this == EMPTY;
    }

    /** Returns the state that the status shows. */
    CopyState status() {
        return lacksDisk() ? CopyState.NO_DISK : CopyState.valueOf(name());
    }

    /** Returns the name in the status. */
    public String label() {
        return status().toString();
    }
}
