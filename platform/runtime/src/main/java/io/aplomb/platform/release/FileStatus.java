package io.aplomb.platform.release;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The result of lstat(2). Immutable.
 *
 * @param changed the time of the last status change
 */
record FileStatus(
        int mode,
        int uid,
        int links,
        long inode,
        long sizeBytes,
        FileTime modified,
        FileTime changed) {
    private static final int TYPE = 0170000;
    private static final int DIRECTORY = 0040000;
    private static final int FILE = 0100000;

    static FileStatus of(Path path) throws IOException {
        Map<String, Object> all =
                Files.readAttributes(
                        path,
                        "unix:mode,uid,nlink,ino,size,lastModifiedTime,ctime",
                        LinkOption.NOFOLLOW_LINKS);
        return new FileStatus(
                (int) Objects.requireNonNull(all.get("mode")),
                (int) Objects.requireNonNull(all.get("uid")),
                (int) Objects.requireNonNull(all.get("nlink")),
                (long) Objects.requireNonNull(all.get("ino")),
                (long) Objects.requireNonNull(all.get("size")),
                (FileTime) Objects.requireNonNull(all.get("lastModifiedTime")),
                (FileTime) Objects.requireNonNull(all.get("ctime")));
    }

    static Optional<FileStatus> find(Path path) throws IOException {
        try {
            return Optional.of(of(path));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        }
    }

    boolean isDirectory() {
        return (mode & TYPE) == DIRECTORY;
    }

    boolean isFile() {
        return (mode & TYPE) == FILE;
    }

    /** Returns whether no other account than root can change it. */
    boolean isOnlyRoots() {
        return uid == 0 && (mode & 0022) == 0;
    }

    /** Returns whether another file has the same size and time of modification. */
    boolean resembles(FileStatus other) {
        return sizeBytes == other.sizeBytes && modified.equals(other.modified);
    }
}
