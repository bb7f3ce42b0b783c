package io.aplomb.linux;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;

/**
 * Check that an untrusted user cannot influence what a path resolves to through the file itself, a
 * parent directory or a symbolic link (path_resolution(7)). If the check passes, that user cannot
 * change the result later, so there is no race between checking and opening.
 *
 * @param untrustedUid the untrusted user's UID
 */
public record PathTrustCheck(int untrustedUid) {

    /** The kernel's MAXSYMLINKS. */
    private static final int MAX_LINKS = 40;

    // File mode bits from inode(7).
    private static final int TYPE = 0170000;
    private static final int DIRECTORY = 0040000;
    private static final int LINK = 0120000;
    private static final int STICKY = 01000;

    /**
     * Write bits for group and others. Any group counts, because with an ACL the group bits are the
     * mask for named users.
     */
    private static final int SHARED_WRITE = 0022;

    /**
     * Thrown if the untrusted user can modify a path component. The message names the component.
     */
    public static final class UntrustedPathException extends IOException {
        private static final long serialVersionUID = 1L;

        private UntrustedPathException(Path part, String reason) {
            super(part + " " + reason);
        }
    }

    private record Node(int mode, int owner) {
        static Node at(Path path) throws IOException {
            Map<String, Object> found =
                    Files.readAttributes(path, "unix:mode,uid", LinkOption.NOFOLLOW_LINKS);
            return new Node(
                    (int) found.getOrDefault("mode", SHARED_WRITE),
                    (int) found.getOrDefault("uid", 0));
        }

        boolean is(int type) {
            return (mode & TYPE) == type;
        }

        boolean isShared() {
            return !is(LINK) && (mode & SHARED_WRITE) != 0;
        }
    }

    /**
     * Returns the real path, with symbolic links resolved.
     *
     * @throws UntrustedPathException if the user could have redirected the path or can write to the
     *     target
     * @throws java.nio.file.NoSuchFileException if the file does not exist and the user cannot
     *     create it
     */
    public Path resolve(Path path) throws IOException {
        Path real = resolveLinks(path);
        if (Node.at(real).isShared()) {
            throw shared(real);
        }
        return real;
    }

    /**
     * Checks a temporary directory such as {@code /tmp}.
     *
     * @throws UntrustedPathException if the user could replace a file that another user creates
     *     there
     */
    public void checkTemporaryDirectory(Path directory) throws IOException {
        Path real = resolveLinks(directory);
        Node node = Node.at(real);
        if (node.isShared() && (node.mode() & STICKY) == 0) {
            throw new UntrustedPathException(
                    real, "may be written by its group or by everybody, and is not sticky");
        }
    }

    /** Like {@link #resolve}, but the user may be able to write to the target. */
    Path resolveLinks(Path path) throws IOException {
        Deque<Path> remaining = new ArrayDeque<>();
        path.toAbsolutePath().forEach(remaining::add);
        Path root = path.toAbsolutePath().getRoot();
        Path current = root;
        int links = 0;
        while (!remaining.isEmpty()) {
            Path next = current.resolve(remaining.pop()).normalize();
            if (!checkComponent(current, next).is(LINK)) {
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
        return current;
    }

    /**
     * Checks one path component. In a sticky directory such as {@code /tmp} the user cannot replace
     * other users' entries, but may have created a file as a hard link. Only a subdirectory is
     * certain to have been created by its owner.
     */
    private Node checkComponent(Path directory, Path entry) throws IOException {
        Node parent = requireOtherOwner(directory);
        if (parent.isShared()
                && ((parent.mode() & STICKY) == 0
                        || !Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS))) {
            throw shared(directory);
        }
        Node node = requireOtherOwner(entry);
        if (parent.isShared() && !node.is(DIRECTORY)) {
            throw shared(directory); // The user replaced the entry between the two checks.
        }
        return node;
    }

    private Node requireOtherOwner(Path part) throws IOException {
        Node node = Node.at(part);
        if (node.owner() == untrustedUid) {
            throw new UntrustedPathException(part, "belongs to the 'user' of the process");
        }
        return node;
    }

    private static UntrustedPathException shared(Path part) {
        return new UntrustedPathException(part, "may be written by its group or by everybody");
    }
}
