package io.aplomb.storage.gluster;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.aplomb.host.file.AtomicFile;
import io.aplomb.host.file.FileTrees;
import io.aplomb.storage.program.FixedPath;
import io.aplomb.storage.program.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Objects;

/**
 * The directory beside a brick in which its {@link BrickCopy} is made. Meanwhile, it also has the
 * brick that Gluster has created, so nothing can start that. Each change is one rename, and the
 * directory alone shows a restarted daemon what is left to do. Only root can enter it.
 */
public record BrickStaging(Path brick) {
    private static final Duration LIMIT = Duration.ofDays(1);

    /** Returns the directory itself. */
    public Path directory() {
        return brick.resolveSibling("." + brick.getFileName() + ".aplomb-filling");
    }

    /** Returns the place of the copy. */
    public Path copy() {
        return directory().resolve("copy");
    }

    private Path original() {
        return directory().resolve("original");
    }

    /** Returns whether a filling has begun, and has not been cleaned up. */
    public boolean exists() {
        return Files.exists(directory(), NOFOLLOW_LINKS);
    }

    /** Returns whether the brick that Gluster has created is in this directory. */
    public boolean holdsOriginal() {
        return Files.exists(original(), NOFOLLOW_LINKS);
    }

    /** Returns whether the brick can be renamed. */
    public boolean isPossible() throws IOException {
        return device(brick).equals(device(Objects.requireNonNull(brick.getParent())));
    }

    private static Object device(Path directory) throws IOException {
        return Files.getAttribute(directory, "unix:dev");
    }

    /** Creates the directory, which must not exist. */
    public void create() throws IOException {
        FixedPath.require(brick);
        Files.createDirectory(
                directory(),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }

    /** Moves the brick, whose process must have ended, into the directory. */
    public void takeOriginal() throws IOException {
        move(brick, original());
    }

    /** Gives up the filling, and leaves it to Gluster's heals. */
    public void returnOriginal() throws IOException {
        move(original(), brick);
    }

    /** Removes what an interrupted {@link BrickCopy} has added, and returns whether files exist. */
    public boolean prepareCopy() throws IOException, InterruptedException {
        if (!Files.exists(copy())) {
            return false;
        }
        FileTrees.delete(new BrickFiles(copy()).internal());
        // rsync must treat each name separately, and a name may have changed since.
        Program.FIND.run(LIMIT, copy().toString(), "!", "-type", "d", "-links", "+1", "-delete");
        return true;
    }

    /** Puts the completed copy in the brick's place, once it is on the disk. */
    public void placeCopy() throws IOException, InterruptedException {
        Program.SYNC.run(LIMIT, "-f", directory().toString());
        move(copy(), brick);
    }

    /** Deletes all contents. The original goes first, because it is now outdated or absent. */
    public void clear() throws IOException, InterruptedException {
        if (holdsOriginal()) {
            move(original(), directory().resolve("outdated"));
        }
        // Unlike the JDK, find is not limited by the length of a path.
        Program.FIND.run(LIMIT, directory().toString(), "-xdev", "-mindepth", "1", "-delete");
    }

    /** Deletes the directory, which must be empty. */
    public void delete() throws IOException {
        Files.deleteIfExists(directory());
    }

    private static void move(Path from, Path to) throws IOException {
        AtomicFile.rename(from, to);
        AtomicFile.syncDirectory(Objects.requireNonNull(from.getParent()));
    }
}
