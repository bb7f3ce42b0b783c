package io.aplomb.storage.backup.node;

import io.aplomb.linux.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/** The check of the symbolic links in a path that the daemon backs up or restores to. */
final class Links {

    private Links() {}

    /**
     * Returns a path, which need not exist.
     *
     * @throws IOException if it leads through a link of another user, who could direct the daemon
     *     to any directory
     */
    static Path requireOwn(Path path) throws IOException {
        requireOwner(path, Processes.getuid());
        return path;
    }

    static void requireOwner(Path path, int uid) throws IOException {
        for (Path each = path; each != null; each = each.getParent()) {
            if (Files.isSymbolicLink(each)) {
                if ((int) Files.getAttribute(each, "unix:uid", LinkOption.NOFOLLOW_LINKS) != uid) {
                    throw new IOException(each + " is a symbolic link of another user");
                }
                // A loop of links does not exist in this sense.
                if (Files.exists(each)) {
                    requireOwner(each.resolveSibling(Files.readSymbolicLink(each)), uid);
                }
            }
        }
    }
}
