package io.aplomb.doctor.gather;

import io.aplomb.linux.UserDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Determines from the permission bits alone whether another user can read a file. */
final class FilePermissions {
    private static final int READ = 4;
    private static final int ENTER = 1;
    private static final int OWNER_SHIFT = 6;
    private static final int GROUP_SHIFT = 3;

    private FilePermissions() {}

    /** Checks the file and all its parent directories. */
    static boolean canRead(UserDatabase.User user, Path file) throws IOException {
        if (user.id() == 0) {
            return true;
        }
        Path real = file.toRealPath();
        for (Path directory = real.getParent();
                directory != null;
                directory = directory.getParent()) {
            if (!allows(user, directory, ENTER)) {
                return false;
            }
        }
        return allows(user, real, READ);
    }

    private static boolean allows(UserDatabase.User user, Path path, int permission)
            throws IOException {
        int mode = (int) Files.getAttribute(path, "unix:mode");
        int shift =
                Files.getAttribute(path, "unix:uid").equals(user.id())
                        ? OWNER_SHIFT
                        : Files.getAttribute(path, "unix:gid").equals(user.group())
                                ? GROUP_SHIFT
                                : 0;
        return (mode >> shift & permission) != 0;
    }
}
