package io.aplomb.platform.release;

import io.aplomb.host.account.SystemAccount;
import io.aplomb.host.file.FileTrees;
import io.aplomb.platform.compile.Build;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The sharing of installed dependencies between the releases of an application. Not thread-safe.
 *
 * <p>A build may change its dependencies in place, so it gets files of its own. When its result is
 * {@linkplain Sealing sealed}, each of them that it has not changed is replaced by a hard link to
 * the original, which is root's. The replaced files are the <em>spare copy</em>. They wait beside
 * the original, in a directory that only root can enter, and the next build gets them instead of a
 * new copy. No file that an account can write is ever part of two releases.
 *
 * <p>The script {@code take-dependencies.sh} completes the copy, and then lists its directories
 * with their inodes. A file is unchanged if its directory has the listed inode, and its last status
 * change is earlier than that list. No program can set that time. Its size and time of modification
 * must also be the original's, in case the clock has been set back.
 */
public final class SharedDependencies implements Sealing.Replacement {
    private static final String LIST = ".directories";

    /** The list is read into memory. This is enough for about 200,000 directories. */
    private static final int MAX_LIST_BYTES = 16 << 20;

    private final Path top;
    private final Path original;
    private final Path spare;
    private final FileTime listed;

    /** The inodes of the copy's directories before the build, by their relative paths. */
    private final Map<Path, String> inodes = new HashMap<>();

    private final Map<Path, Boolean> intact = new HashMap<>();
    private final Set<Path> created = new HashSet<>();

    private SharedDependencies(Path top, Path original) throws IOException {
        this.top = top;
        this.original = original;
        spare = top.resolveSibling(Build.DEPENDENCIES);
        Path list = spare.resolve(LIST);
        if (!Files.isRegularFile(list, LinkOption.NOFOLLOW_LINKS)) {
            throw new IOException(list + " is missing; repeat the command");
        }
        listed = Files.getLastModifiedTime(list);
        if (Files.size(list) <= MAX_LIST_BYTES) {
            String text = new String(Files.readAllBytes(list), StandardCharsets.UTF_8);
            for (String line : text.split("\0", -1)) {
                int space = line.indexOf(' ');
                if (space > 0) {
                    inodes.put(
                            Path.of(line.substring(space + 1)).normalize(),
                            line.substring(0, space));
                }
            }
        }
    }

    /**
     * Puts the spare copy, or an empty directory, beside the directory of a build.
     *
     * @param top that directory, whose parent is root's
     * @param original the directory in which the dependencies were installed
     */
    public static void lend(Path top, Path original, SystemAccount account) throws IOException {
        Path spare = top.resolveSibling(Build.DEPENDENCIES);
        try {
            Files.move(stored(original), spare, StandardCopyOption.ATOMIC_MOVE);
        } catch (NoSuchFileException _) {
            createPrivate(spare);
        }
        // The account gets each directory only when root has finished with it.
        Files.walkFileTree(
                spare,
                new SimpleFileVisitor<>() {
                    @Override
                    public FileVisitResult postVisitDirectory(
                            Path directory, @Nullable IOException failed) throws IOException {
                        Files.setAttribute(directory, "unix:gid", account.gid());
                        Files.setAttribute(directory, "unix:uid", account.uid());
                        return super.postVisitDirectory(directory, failed);
                    }
                });
    }

    /** Seals the result of a build, and takes back what {@link #lend} has put beside it. */
    public static void seal(Path top, Path original, Sealing sealing) throws IOException {
        Path spare = top.resolveSibling(Build.DEPENDENCIES);
        if (!Files.exists(spare)) {
            sealing.run(top);
            return;
        }
        new Sealing(sealing.owner(), Set.of()).run(spare);
        SharedDependencies shared = new SharedDependencies(top, original);
        // Without the list, a repeated call fails. An interrupted one may have left a file out.
        FileTrees.delete(spare);
        createPrivate(spare);
        sealing.run(top, shared);
        FileTrees.delete(stored(original));
        Files.move(spare, stored(original), StandardCopyOption.ATOMIC_MOVE);
    }

    private static Path stored(Path original) {
        return original.resolveSibling(Build.DEPENDENCIES);
    }

    private static void createPrivate(Path directory) throws IOException {
        Files.createDirectory(
                directory,
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }

    @Override
    public boolean replace(Path file, FileStatus status) throws IOException {
        Path name = top.relativize(file);
        Path directory = name.getParent();
        if (directory == null || status.changed().compareTo(listed) >= 0 || !isIntact(directory)) {
            return false;
        }
        Path source = original.resolve(name);
        if (FileStatus.find(source)
                .filter(it -> it.isFile() && it.isOnlyRoots() && it.resembles(status))
                .isEmpty()) {
            return false;
        }
        if (created.add(directory)) {
            Files.createDirectories(spare.resolve(directory));
        }
        Files.move(file, spare.resolve(name), StandardCopyOption.ATOMIC_MOVE);
        Files.createLink(file, source);
        return true;
    }

    /** Returns whether a directory is the one that was copied, from one that is sealed. */
    private boolean isIntact(Path directory) throws IOException {
        Boolean known = intact.get(directory);
        if (known == null) {
            String inode = inodes.get(directory);
            known =
                    inode != null
                            && inode.equals(
                                    Long.toUnsignedString(
                                            FileStatus.of(top.resolve(directory)).inode()))
                            && isSealed(original.resolve(directory));
            intact.put(directory, known);
        }
        return known;
    }

    /** The dependencies that an earlier version has installed belong to the account. */
    private boolean isSealed(Path directory) throws IOException {
        if (!directory.equals(original)
                && !isSealed(Objects.requireNonNull(directory.getParent()))) {
            return false;
        }
        Optional<FileStatus> status = FileStatus.find(directory);
        return status.filter(it -> it.isDirectory() && it.isOnlyRoots()).isPresent();
    }
}
