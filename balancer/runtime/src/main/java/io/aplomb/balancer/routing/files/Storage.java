package io.aplomb.balancer.routing.files;

import java.util.Set;

/** The kind of a file system, which determines the calls that an event loop may make on it. */
enum Storage {
    /** No call waits. */
    MEMORY,
    /** No call waits if the kernel's caches have the answer. */
    LOCAL,
    /** Any call may wait: NFS, FUSE, and all unknown types. */
    REMOTE;

    private static final int TMPFS = 0x01021994;

    /** The magic numbers of ext4, XFS, Btrfs, F2FS, ZFS, overlayfs, SquashFS and EROFS. */
    private static final Set<Integer> LOCAL_TYPES =
            Set.of(
                    0xEF53,
                    0x58465342,
                    0x9123683E,
                    0xF2F52010,
                    0x2FC12FC1,
                    0x794C7630,
                    0x73717368,
                    0xE0F5E1E2);

    static Storage of(int fileSystemType) {
        return fileSystemType == TMPFS
                ? MEMORY
                : LOCAL_TYPES.contains(fileSystemType) ? LOCAL : REMOTE;
    }
}
