package io.aplomb.linux;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;

/** Operations on mount points in directories that another user controls. Thread-safe. */
public final class MountPoints {
    private static final int UMOUNT_NOFOLLOW = 8;
    private static final MethodHandle UMOUNT2 = Libc.intFunction("umount2", ADDRESS, JAVA_INT);

    private MountPoints() {}

    /**
     * Unmounts a file system (umount2(2)).
     *
     * @throws IOException if it is busy, or if any component of the path is a symbolic link
     */
    public static void unmountWithoutLinks(Path mountPoint) throws IOException {
        int parent = Descriptors.openPath(String.valueOf(mountPoint.getParent()));
        try {
            Path pinned = Path.of("/proc/self/fd/" + parent);
            if (!Files.readSymbolicLink(pinned).equals(mountPoint.getParent())) {
                throw new IOException(mountPoint + " leads through a symbolic link");
            }
            String path = pinned.resolve(mountPoint.getFileName()).toString();
            Libc.call(
                    "umount " + mountPoint,
                    (arena, state) ->
                            (int)
                                    UMOUNT2.invokeExact(
                                            state, arena.allocateFrom(path), UMOUNT_NOFOLLOW));
        } finally {
            Descriptors.close(parent);
        }
    }
}
