package io.aplomb.host.account;

import io.aplomb.linux.Descriptors;
import io.aplomb.linux.IdMap;
import io.aplomb.linux.PlatformThread.Task;
import io.aplomb.linux.Processes;
import io.aplomb.linux.SystemCallException;
import io.aplomb.linux.UserDatabase;
import io.aplomb.linux.UserDatabase.User;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;

/**
 * An operating system account with whose permissions root works in that account's directories. A
 * link that the account plants there then leads only to files that it could use anyway. Immutable
 * and thread-safe.
 *
 * <p>A process that is not root, or is root of a user namespace with a single user, cannot change
 * its user. For such a process every factory method returns {@link #current}.
 *
 * @param groups the supplementary groups
 * @param switched whether the account differs from this process's
 */
public record SystemAccount(User user, List<Integer> groups, boolean switched) {
    /** The group of a user that has no entry in the user database: the kernel's overflow ID. */
    private static final int NO_GROUP = 65_534;

    /** Work without a result. */
    public interface Action {
        void run() throws IOException;
    }

    public SystemAccount {
        groups = List.copyOf(groups);
    }

    /** Returns the account of this process, for which tasks run on the calling thread. */
    public static SystemAccount current() {
        return new SystemAccount(entry(Processes.getuid()), List.of(), false);
    }

    /**
     * Returns the account with a name.
     *
     * @throws IOException if it does not exist
     */
    public static SystemAccount named(String name) throws IOException {
        if (!canSwitch()) {
            return current();
        }
        return of(
                UserDatabase.user(name)
                        .orElseThrow(() -> new IOException("there is no system user " + name)));
    }

    /** Returns the account with a user ID, which need not be in the user database. */
    public static SystemAccount withId(int uid) throws IOException {
        return canSwitch() ? of(entry(uid)) : current();
    }

    /**
     * Returns the account that controls a path: the first owner other than root of a directory or
     * symbolic link on the way, or of the file itself. Returns {@link #current} if there is none.
     * The path need not exist. Anybody can create a missing entry of a sticky directory such as
     * {@code /tmp}, so create it first with {@link #createDirectories} and ask afterwards.
     *
     * @throws FileSystemException if the path leads through a directory of root's in which a group
     *     or everybody can replace the next entry
     */
    public static SystemAccount controlling(Path path) throws IOException {
        if (!canSwitch()) {
            return current();
        }
        PathControl control = PathControl.of(path);
        if (control.shared()) {
            throw new FileSystemException(
                    control.at().toString(),
                    null,
                    "may be written by its group or by everybody; remove that permission, or"
                            + " choose another directory");
        }
        return withId(control.owner());
    }

    /**
     * Creates a directory and its parents unless they exist, each as the account that controls its
     * parent and with mode 0755, restricted by the umask.
     *
     * @return the account that controls the directory
     */
    public static SystemAccount createDirectories(Path directory) throws IOException {
        Path current = Path.of("/");
        for (Path name : directory.toAbsolutePath()) {
            Path next = current.resolve(name);
            SystemAccount account = controlling(next);
            if (account.switched) {
                account.run(() -> Files.createDirectories(directory));
                return account;
            }
            createIfMissing(next, "rwxr-xr-x");
            current = next;
        }
        return controlling(directory);
    }

    private static void createIfMissing(Path directory, String permissions) throws IOException {
        try {
            Path _ =
                    Files.createDirectory(
                            directory,
                            PosixFilePermissions.asFileAttribute(
                                    PosixFilePermissions.fromString(permissions)));
        } catch (FileAlreadyExistsException exists) {
            if (!Files.isDirectory(directory)) {
                throw exists;
            }
        }
    }

    /** Returns whether this process can work as another account. */
    public static boolean canSwitch() throws IOException {
        return Processes.getuid() == 0 && !IdMap.users().hasOnlyRoot();
    }

    private static User entry(int uid) {
        return UserDatabase.user(uid)
                .orElseGet(
                        () ->
                                new User(
                                        Integer.toUnsignedString(uid),
                                        uid,
                                        NO_GROUP,
                                        "/",
                                        "/bin/sh"));
    }

    private static SystemAccount of(User user) throws IOException {
        return user.id() == 0
                ? current()
                : new SystemAccount(user, UserDatabase.groups(user.name(), user.group()), true);
    }

    public String name() {
        return user.name();
    }

    public int uid() {
        return user.id();
    }

    public int gid() {
        return user.group();
    }

    /**
     * Runs file operations with this account's permissions, on a thread of their own, and returns
     * their result, which must not be null. Files that they create belong to the account. Channels
     * that they open can be used by any thread afterwards.
     *
     * <p>The task must not start a thread or a program, and must not wake a virtual thread, whose
     * new carrier would keep the permissions: it must not log, complete a future or use a lock or
     * queue of {@code java.util.concurrent}. {@link Files#exists} and {@link Files#isReadable} and
     * the like still answer for root (access(2)). The account can make an open block by planting a
     * FIFO, so read with {@link #open} and write with {@code CREATE_NEW} or {@code AtomicFile}.
     *
     * @throws java.io.InterruptedIOException if the caller is interrupted, which interrupts the
     *     task
     */
    public <T> T call(Task<T> task) throws IOException {
        return switched ? AccountThread.call(this, task) : task.run();
    }

    /** Like {@link #call}, for work without a result. */
    public void run(Action action) throws IOException {
        Boolean _ =
                call(
                        () -> {
                            action.run();
                            return true;
                        });
    }

    /**
     * Opens a regular file for reading with this account's permissions. Never blocks on a FIFO, and
     * refuses links to this process's own files in {@code /proc}. Not for use inside {@link #call}.
     *
     * @throws NoSuchFileException if the file does not exist
     */
    public FileChannel open(Path file) throws IOException {
        return call(() -> openRegular(file));
    }

    private static FileChannel openRegular(Path file) throws IOException {
        int descriptor;
        try {
            descriptor = Descriptors.openPath(file.toString());
        } catch (SystemCallException refused) {
            throw refused.errno() == SystemCallException.ENOENT
                    ? new NoSuchFileException(file.toString())
                    : refused;
        }
        try {
            Path pinned = Path.of("/proc/self/fd/" + descriptor);
            if (!Files.isRegularFile(pinned) || !isReachable(pinned)) {
                throw new FileSystemException(file.toString(), null, "is not a regular file");
            }
            return FileChannel.open(pinned);
        } finally {
            Descriptors.close(descriptor);
        }
    }

    /** Returns whether the calling thread can reach a file by its name, outside {@code /proc}. */
    private static boolean isReachable(Path pinned) throws IOException {
        Path name = Files.readSymbolicLink(pinned);
        return !name.startsWith("/proc") && Files.isSameFile(pinned, name);
    }

    /**
     * Creates a directory that belongs to this account, unless it exists. Root creates it, and its
     * missing parents for itself, only if root alone controls the parent. Otherwise the account
     * does, and needs the permission.
     *
     * @param permissions such as {@code rwx------}; an existing directory keeps its own
     */
    public void createDirectory(Path directory, String permissions) throws IOException {
        Path parent = Objects.requireNonNullElse(directory.toAbsolutePath().getParent(), directory);
        if (switched && PathControl.of(directory).isRootOnly()) {
            if (!createDirectories(parent).switched && !Files.isDirectory(directory)) {
                createAsRoot(parent, directory, permissions);
            }
        }
        run(
                () -> {
                    if (!Files.isDirectory(directory)) {
                        Path _ = Files.createDirectories(parent);
                        createIfMissing(directory, permissions);
                    }
                });
    }

    /** The directory appears with its final owner, so an interrupted call can be repeated. */
    private void createAsRoot(Path parent, Path directory, String permissions) throws IOException {
        Path fresh = Files.createTempDirectory(parent, ".aplomb-");
        try {
            Path _ =
                    Files.setPosixFilePermissions(
                            fresh, PosixFilePermissions.fromString(permissions));
            Path _ = Files.setAttribute(fresh, "unix:gid", gid(), LinkOption.NOFOLLOW_LINKS);
            Path _ = Files.setAttribute(fresh, "unix:uid", uid(), LinkOption.NOFOLLOW_LINKS);
            Path _ = Files.move(fresh, directory, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            boolean _ = Files.deleteIfExists(fresh);
        }
    }
}
