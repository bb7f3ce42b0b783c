package io.aplomb.platform.release;

import io.aplomb.host.account.SystemAccount;
import io.aplomb.host.file.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;

/**
 * The change that makes the result of a build read-only, by giving it to root. Taking away the
 * permission to write would not do, because the owner can restore it, as some frameworks do.
 *
 * <p>Root takes each directory before it looks at the entries. It therefore acts only in
 * directories that it alone controls, and nobody can replace an entry meanwhile.
 *
 * @param owner the account that has run the build
 * @param kept the directories and files that stay its own
 */
public record Sealing(SystemAccount owner, Set<Path> kept) {
    /** Another way to make a file read-only. */
    interface Replacement {
        /** Returns whether it has replaced a file, in a directory that root has taken. */
        boolean replace(Path file, FileStatus status) throws IOException;
    }

    /** Seals a directory whose parent belongs to root. */
    public void run(Path top) throws IOException {
        run(top, (_, _) -> false);
    }

    void run(Path top, Replacement replacement) throws IOException {
        Deque<Path> pending = new ArrayDeque<>(List.of(top));
        while (!pending.isEmpty()) {
            Path path = pending.pop();
            if (!kept.contains(path) && take(path, replacement)) {
                FileTrees.children(path).forEach(pending::push);
            }
        }
    }

    /** Seals one entry, and returns whether it is a directory. */
    private boolean take(Path path, Replacement replacement) throws IOException {
        FileStatus status = FileStatus.of(path);
        int mode = status.mode();
        if (status.isFile() && status.links() > 1) {
            // A package manager may have linked it to its cache, which must stay the account's.
            if (status.uid() == owner.uid()) {
                Files.setAttribute(path, "unix:mode", mode & 0555);
            }
        } else if (status.isDirectory()
                || (status.isFile() && !replacement.replace(path, status))) {
            Files.setAttribute(path, "unix:uid", 0);
            Files.setAttribute(path, "unix:gid", owner.gid());
            // The account goes on reading through its group.
            Files.setAttribute(path, "unix:mode", (mode & 0705) | ((mode & 0500) >> 3));
        }
        return status.isDirectory();
    }
}
