package io.aplomb.storage.volume;

import java.util.Locale;

/** The program that replicates a volume. */
public enum VolumeEngine {
    /** GlusterFS, a file system that all clients can write to at once. */
    GLUSTER,

    /** DRBD, a block device that one of two nodes uses at a time. */
    DRBD;

    /** Returns the name on the command line. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
