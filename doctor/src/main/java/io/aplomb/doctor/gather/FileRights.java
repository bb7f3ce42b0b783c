package io.aplomb.doctor.gather;

import io.aplomb.linux.Accounts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Whether another user may read a file, by the usual rights alone. */
final class FileRights {
    private static final int READ = 4;
    private static final int ENTER = 1;
    private static final int OWNER_SHIFT = 6;
    private static final int GROUP_SHIFT = 3;

    private FileRights() {}

    /** The file, and the folders above it. */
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
