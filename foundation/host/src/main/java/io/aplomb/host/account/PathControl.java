package io.aplomb.host.account;

import io.aplomb.linux.IdMap;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;

/**
 * Who, besides root, can decide what a path leads to or what it contains (path_resolution(7)).
 *
 * @param owner the first owner along the path that is not root, or else 0
 * @param shared whether a directory of root's is in the way that a group or everybody may write,
 *     unless it is sticky and the next entry is a directory, belongs to {@code owner} or is missing
 * @param at the component at which the search ended
 */
record PathControl(int owner, boolean shared, Path at) {
    /** The kernel's MAXSYMLINKS. */
    private static final int MAX_LINKS = 40;

    // File mode bits from inode(7).
    private static final int TYPE = 0170000;
    private static final int DIRECTORY = 0040000;
    private static final int LINK = 0120000;
    private static final int STICKY = 01000;
    private static final int SHARED_WRITE = 0022;

    private record Node(int mode, int owner) {
        static Node at(Path path) throws IOException {
            Map<String, Object> found =
                    Files.readAttributes(path, "unix:mode,uid", LinkOption.NOFOLLOW_LINKS);
            return new Node(
                    (int) found.getOrDefault("mode", SHARED_WRITE),
                    (int) found.getOrDefault("uid", 0));
        }
    }

    /** Examines a path from the root down, and follows only the links that root controls. */
    static PathControl of(Path path) throws IOException {
        IdMap users = IdMap.users();
        Deque<Path> remaining = new ArrayDeque<>();
        path.toAbsolutePath().forEach(remaining::add);
        Path root = Path.of("/");
        Path current = root;
        int links = 0;
        while (!remaining.isEmpty()) {
            int parentMode = Node.at(current).mode();
            boolean shared = (parentMode & SHARED_WRITE) != 0;
            if (shared && (parentMode & STICKY) == 0) {
                return new PathControl(0, true, current);
            }
            Path next = current.resolve(remaining.pop()).normalize();
            Node node;
            try {
                node = Node.at(next);
            } catch (NoSuchFileException missing) {
                return new PathControl(0, false, next);
            }
            // An owner outside this user namespace is the root of the host.
            if (node.owner() != 0 && (node.owner() < 0 || users.has(node.owner()))) {
                return new PathControl(node.owner(), false, next);
            } else if (shared && (node.mode() & TYPE) != DIRECTORY) {
                return new PathControl(0, true, current); // It may be another user's hard link.
            } else if ((node.mode() & TYPE) != LINK) {
                current = next;
            } else if (++links > MAX_LINKS) {
                throw new FileSystemException(path.toString(), null, "too many symbolic links");
            } else {
                Path target = Files.readSymbolicLink(next);
                for (int i = target.getNameCount() - 1; i >= 0; i--) {
                    remaining.push(target.getName(i));
                }
                current = target.isAbsolute() ? root : current;
            }
        }
        return new PathControl(0, false, current);
    }

    boolean isRootOnly() {
        return owner == 0 && !shared;
    }

    /** Returns whether nobody but root can change the entries of a directory, if it exists. */
    static boolean hasRootOnlyEntries(Path directory) throws IOException {
        PathControl control = of(directory);
        return control.isRootOnly()
                && (!Files.exists(control.at())
                        || (Node.at(control.at()).mode() & SHARED_WRITE) == 0);
    }
}
