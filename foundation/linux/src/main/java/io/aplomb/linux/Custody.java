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
 * Tells whether a user has a say in what a path leads to: by the file itself, a directory on the
 * way, or the way behind a symbolic link (path_resolution(7)). Where that user has none, it cannot
 * change the answer afterwards either, so there is no race between asking and opening.
 *
 * @param suspect the number of that user
 */
public record Custody(int suspect) {

    /** The kernel's MAXSYMLINKS. */
    private static final int MAX_LINKS = 40;

    // inode(7).
    private static final int TYPE = 0170000;
    private static final int DIRECTORY = 0040000;
    private static final int LINK = 0120000;
    private static final int STICKY = 01000;

    /** Any group counts: with an access control list, its bits are the mask for named users. */
    private static final int SHARED_WRITE = 0022;

    /** A part of a path is in the user's reach; the message names it. */
    public static final class Breach extends IOException {
        private static final long serialVersionUID = 1L;

        private Breach(Path part, String how) {
            super(part + " " + how);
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
     * Where a path leads, without links.
     *
     * @throws Breach where the user could have chosen that, or could write into it
     * @throws java.nio.file.NoSuchFileException where nothing is, and the user could put nothing
     */
    public Path resolve(Path path) throws IOException {
        Path real = follow(path);
        if (Node.at(real).isShared()) {
            throw shared(real);
        }
        return real;
    }

    /**
     * For a directory such as {@code /tmp}.
     *
     * @throws Breach where the user could replace a file that another has just made there
     */
    public void checkScratch(Path directory) throws IOException {
        Path real = follow(directory);
        Node node = Node.at(real);
        if (node.isShared() && (node.mode() & STICKY) == 0) {
            throw new Breach(
                    real, "may be written by its group or by everybody, and is not sticky");
        }
    }

    private Path follow(Path path) throws IOException {
        Deque<Path> ahead = new ArrayDeque<>();
        path.toAbsolutePath().forEach(ahead::add);
        Path root = path.toAbsolutePath().getRoot();
        Path here = root;
        int links = 0;
        while (!ahead.isEmpty()) {
            Path next = here.resolve(ahead.pop()).normalize();
            if (!step(here, next).is(LINK)) {
                here = next;
            } else if (++links > MAX_LINKS) {
                throw new FileSystemException(path.toString(), null, "too many symbolic links");
            } else {
                Path target = Files.readSymbolicLink(next);
                for (int i = target.getNameCount() - 1; i >= 0; i--) {
                    ahead.push(target.getName(i));
                }
                here = target.isAbsolute() ? root : here;
            }
        }
        return here;
    }

    /**
     * In a directory such as {@code /tmp} others' entries cannot be replaced, but a file may be a
     * hard link that the user has made: only a directory is known to have been put there by its
     * owner.
     */
    private Node step(Path directory, Path entry) throws IOException {
        Node above = foreign(directory);
        if (above.isShared()
                && ((above.mode() & STICKY) == 0
                        || !Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS))) {
            throw shared(directory);
        }
        Node node = foreign(entry);
        if (above.isShared() && !node.is(DIRECTORY)) {
            throw shared(directory); // it was the user's a moment ago
        }
        return node;
    }

    private Node foreign(Path part) throws IOException {
        Node node = Node.at(part);
        if (node.owner() == suspect) {
            throw new Breach(part, "belongs to the 'user' of the process");
        }
        return node;
    }

    private static Breach shared(Path part) {
        return new Breach(part, "may be written by its group or by everybody");
    }
}
