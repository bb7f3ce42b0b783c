package io.aplomb.balancer.transport;

import io.aplomb.balancer.model.SocketAccess;
import io.aplomb.balancer.netty.NativeSocket;
import io.aplomb.host.file.PinnedFile;
import io.netty.channel.unix.DomainSocketAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * File of a listening unix socket. The socket is bound to a temporary name and renamed atomically,
 * so clients always find either the previous socket or this one. A caller that opens several
 * sockets can also roll back cleanly. Not thread-safe.
 */
final class UnixSocketFile {

    private static final Logger LOG = LoggerFactory.getLogger(UnixSocketFile.class);

    /** Permissions indexed by mode bit, from "others execute" to "owner read". */
    private static final PosixFilePermission[] BY_BIT = {
        PosixFilePermission.OTHERS_EXECUTE,
        PosixFilePermission.OTHERS_WRITE,
        PosixFilePermission.OTHERS_READ,
        PosixFilePermission.GROUP_EXECUTE,
        PosixFilePermission.GROUP_WRITE,
        PosixFilePermission.GROUP_READ,
        PosixFilePermission.OWNER_EXECUTE,
        PosixFilePermission.OWNER_WRITE,
        PosixFilePermission.OWNER_READ
    };

    private final Path path;
    private final Path bound;
    private final Path backup;
    private @Nullable Object identity;
    private boolean published;

    /**
     * Removes any stale temporary file.
     *
     * @throws IOException if the path is a directory or a symbolic link
     */
    UnixSocketFile(String path) throws IOException {
        this.path = Path.of(path);
        String prefix = path + "." + ProcessHandle.current().pid();
        this.bound = Path.of(prefix + ".tmp");
        this.backup = Path.of(prefix + ".bak");
        if (Files.exists(this.path, LinkOption.NOFOLLOW_LINKS)
                && !attributes(this.path).isOther()
                && !attributes(this.path).isRegularFile()) {
            throw new IOException("the file exists and is not a socket");
        }
        Files.deleteIfExists(bound);
    }

    private static BasicFileAttributes attributes(Path file) throws IOException {
        return Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
    }

    /** Returns the temporary path to bind. */
    String boundPath() {
        return bound.toString();
    }

    /** Returns the path at which clients find the published socket. */
    String path() {
        return path.toString();
    }

    /**
     * Returns a bound descriptor that is not listening yet, so that no client can connect before
     * the permissions are set. Requires epoll.
     */
    int bind(SocketAccess access) throws IOException {
        NativeSocket socket = NativeSocket.newUnix();
        try {
            socket.bind(new DomainSocketAddress(boundPath()));
            setAccess(access);
            return socket.descriptor();
        } catch (IOException refused) {
            socket.close();
            throw refused;
        }
    }

    /**
     * Sets the owner and permissions of the bound file. Its directory often belongs to the data
     * plane's user, so links are not followed.
     */
    void setAccess(SocketAccess access) throws IOException {
        try (PinnedFile pinned = PinnedFile.of(bound)) {
            BasicFileAttributes found =
                    Files.readAttributes(pinned.path(), BasicFileAttributes.class);
            if (!found.isOther()) {
                throw new IOException(bound + " was replaced by another file");
            }
            identity = found.fileKey();
            setAccess(pinned.path(), access);
        }
    }

    private static void setAccess(Path file, SocketAccess access) throws IOException {
        if (access.uid() >= 0) {
            Files.setAttribute(file, "unix:uid", access.uid());
        }
        if (access.gid() >= 0) {
            Files.setAttribute(file, "unix:gid", access.gid());
        }
        setOwners(file, access.user(), access.group());
        if (access.mode() >= 0) {
            Files.setPosixFilePermissions(file, permissions(access.mode()));
        }
    }

    private static void setOwners(Path file, @Nullable String user, @Nullable String group)
            throws IOException {
        UserPrincipalLookupService names = file.getFileSystem().getUserPrincipalLookupService();
        String principal = "user " + user;
        try {
            if (user != null) {
                Files.setOwner(file, names.lookupPrincipalByName(user));
            }
            principal = "group " + group;
            if (group != null) {
                Files.getFileAttributeView(file, PosixFileAttributeView.class)
                        .setGroup(names.lookupPrincipalByGroupName(group));
            }
        } catch (UserPrincipalNotFoundException unknown) {
            throw new IOException("no such " + principal, unknown);
        }
    }

    private static Set<PosixFilePermission> permissions(int mode) {
        Set<PosixFilePermission> permissions = EnumSet.noneOf(PosixFilePermission.class);
        for (int bit = 0; bit < BY_BIT.length; bit++) {
            if ((mode & 1 << bit) != 0) {
                permissions.add(BY_BIT[bit]);
            }
        }
        return permissions;
    }

    /** Renames the socket to its final path. {@link #rollBack} restores the previous socket. */
    void publish() throws IOException {
        displaceFile();
        backUpPrevious();
        Files.move(bound, path, StandardCopyOption.ATOMIC_MOVE);
        published = true;
    }

    /**
     * Moves a regular file out of the way. {@code socat stdio PATH} creates one if there is no
     * socket, and a script that runs while the proxy is down must not prevent it from starting.
     * HAProxy deletes the file.
     */
    private void displaceFile() throws IOException {
        if (Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)) {
            Path aside = Path.of(path + ".displaced");
            Files.move(path, aside, StandardCopyOption.REPLACE_EXISTING);
            LOG.warn("{} was a regular file, not a socket; moved it to {}", path, aside);
        }
    }

    private void backUpPrevious() throws IOException {
        Files.deleteIfExists(backup);
        try {
            Files.createLink(backup, path);
        } catch (NoSuchFileException none) {
            LOG.trace("{} is new", path);
        } catch (IOException | UnsupportedOperationException refused) {
            // Linking another user's socket may be forbidden (proc_sys_fs(5),
            // protected_hardlinks).
            LOG.debug("cannot back up the previous socket: {}", refused.toString());
        }
    }

    /** Deletes the backup of the previous socket. */
    void commit() {
        delete(backup);
    }

    /** Undoes {@link #publish}, if it was called. */
    void rollBack() {
        if (!published) {
            return;
        }
        published = false;
        try {
            Files.move(backup, path, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException none) {
            remove();
        }
    }

    /**
     * Prevents removal of the file, because another process shares the socket and may keep using
     * it.
     */
    void disown() {
        identity = null;
    }

    /** Removes the file, unless the path now belongs to another socket. */
    void remove() {
        delete(bound);
        try {
            if (identity != null && identity.equals(attributes(path).fileKey())) {
                delete(path);
            }
        } catch (IOException gone) {
            LOG.trace("{} was already removed", path);
        }
    }

    private static void delete(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            LOG.debug("cannot remove {}", file, e);
        }
    }
}
