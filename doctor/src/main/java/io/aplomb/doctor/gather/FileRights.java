package io.aplomb.doctor.gather;

import io.aplomb.linux.Accounts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Determines from the permission bits alone whether another user can read a file. */
final class FileRights {
    private static final int READ = 4;
    private static final int ENTER = 1;
    private static final int OWNER_SHIFT = 6;
    private static final int GROUP_SHIFT = 3;

    private FileRights() {}

    /** Checks the file and all its parent directories. */
    static boolean reads(Accounts.User user, Path file) throws IOException {
        if (user.id() == 0) {
            return true;
        }
        Path real = file.toRealPath();
        for (Path folder = real.getParent(); folder != null; folder = folder.getParent()) {
            if (!allows(user, folder, ENTER)) {
                return false;
            }
        }
        return allows(user, real, READ);
    }

    private static boolean allows(Accounts.User user, Path place, int right) throws IOException {
        int mode = (int) Files.getAttribute(place, "unix:mode");
        int shift =
                Files.getAttribute(place, "unix:uid").equals(user.id())
                        ? OWNER_SHIFT
                        : Files.getAttribute(place, "unix:gid").equals(user.group())
                                ? GROUP_SHIFT
                                : 0;
        return (mode >> shift & right) != 0;
    }
}
