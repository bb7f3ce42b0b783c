package io.aplomb.balancer.routing.files;

import io.aplomb.linux.FileCalls;
import io.aplomb.linux.SystemCallException;
import io.aplomb.linux.SystemError;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import org.jspecify.annotations.Nullable;

/**
 * The result of opening a path.
 *
 * @param status null if the file does not exist or a directory on the way cannot be searched
 * @param file null unless it is a readable regular file
 * @param errno the reason why it could not be opened, or 0
 */
public record Lookup(FileCalls.@Nullable Status status, @Nullable OpenFile file, int errno) {
    private static final int ENXIO = 6;
    private static final int EACCES = 13;
    private static final int ENOTDIR = 20;
    private static final int EINVAL = 22;
    private static final int ENFILE = 23;
    private static final int EMFILE = 24;
    private static final int ENAMETOOLONG = 36;
    private static final int ELOOP = 40;
    private static final int EILSEQ = 84;

    /** A file that does not exist. */
    public static final Lookup MISSING = new Lookup(null, null, SystemCallException.ENOENT);

    static final Lookup OVERLOADED = new Lookup(null, null, SystemCallException.EAGAIN);

    /** Bound on the roots and devices that are remembered, since a root may have variables. */
    private static final int MAX_REMEMBERED = 4_096;

    /** Whether all files that were opened below a root were local. */
    private static final Map<String, Boolean> LOCAL_ROOTS = new ConcurrentHashMap<>();

    /**
     * Remote directories that leave their root local, as a link to the uploads does. They have no
     * final slash.
     */
    private static final Set<String> REMOTE_DIRECTORIES = new CopyOnWriteArraySet<>();

    private static final int MAX_REMOTE_DIRECTORIES = 32;

    private static final Map<Long, Storage> LOCAL_DEVICES = new ConcurrentHashMap<>();

    /** Returns false also for a root below which nothing has been opened yet. */
    static boolean isRemote(String root, String path) {
        return !LOCAL_ROOTS.getOrDefault(root, true) || isInRemoteDirectory(path);
    }

    private static boolean isInRemoteDirectory(String path) {
        for (String each : REMOTE_DIRECTORIES) {
            if (path.startsWith(each)
                    && (path.length() == each.length() || path.charAt(each.length()) == '/')) {
                return true;
            }
        }
        return false;
    }

    /**
     * Opens a path if that needs no I/O: its root is known to be local, and the kernel has cached
     * the path or its absence. Otherwise returns null.
     */
    static @Nullable Lookup cached(String root, String path) {
        if (!LOCAL_ROOTS.getOrDefault(root, false) || isInRemoteDirectory(path)) {
            return null;
        }
        FileCalls calls = FileThreads.calls();
        int descriptor = calls.openCached(path);
        if (descriptor < 0) {
            boolean absent = descriptor == -SystemCallException.ENOENT || descriptor == -ENOTDIR;
            return absent ? new Lookup(null, null, -descriptor) : null;
        }
        FileCalls.Status status = calls.status(descriptor);
        Storage storage = status == null ? null : LOCAL_DEVICES.get(status.device());
        if (status == null || storage == null) {
            FileThreads.close(descriptor);
            return null;
        }
        return opened(descriptor, status, storage);
    }

    /** Opens a path on one of the {@link FileThreads}, and records the kind of its file system. */
    static Lookup waiting(String root, String path) {
        FileCalls calls = FileThreads.calls();
        int descriptor = calls.open(path);
        if (descriptor < 0) {
            return new Lookup(descriptor == -EACCES ? calls.status(path) : null, null, -descriptor);
        }
        FileCalls.Status status = calls.status(descriptor);
        if (status == null) {
            calls.close(descriptor);
            return OVERLOADED;
        }
        Storage storage = Storage.of(calls.fileSystemType(descriptor));
        if (LOCAL_ROOTS.size() > MAX_REMEMBERED || LOCAL_DEVICES.size() > MAX_REMEMBERED) {
            LOCAL_ROOTS.clear();
            LOCAL_DEVICES.clear();
        }
        if (storage == Storage.REMOTE) {
            LOCAL_DEVICES.remove(status.device());
        } else {
            LOCAL_DEVICES.put(status.device(), storage);
        }
        if (storage == Storage.REMOTE
                && status.isDirectory()
                && REMOTE_DIRECTORIES.size() < MAX_REMOTE_DIRECTORIES
                && !isInRemoteDirectory(path)) {
            REMOTE_DIRECTORIES.add(path.replaceFirst("/+\\z", ""));
        }
        if (!isInRemoteDirectory(path)) {
            LOCAL_ROOTS.merge(root, storage != Storage.REMOTE, Boolean::logicalAnd);
        }
        return opened(descriptor, status, storage);
    }

    private static Lookup opened(int descriptor, FileCalls.Status status, Storage storage) {
        if (status.isFile()) {
            return new Lookup(status, new OpenFile(descriptor, storage), 0);
        }
        FileThreads.calls().close(descriptor);
        return new Lookup(status, null, 0);
    }

    public boolean isDirectory() {
        return status != null && status.isDirectory();
    }

    /**
     * Returns the status of the response if there is no {@link #file}. Unlike in nginx, it is not
     * 500 for a socket, for a name that the file system refuses, or under overload.
     */
    public int errorStatus() {
        return switch (errno) {
            case 0, SystemCallException.ENOENT, ENOTDIR, ENAMETOOLONG, ENXIO, EINVAL, EILSEQ -> 404;
            case EACCES, ELOOP, SystemCallException.EPERM -> 403;
            case SystemCallException.EAGAIN, ENFILE, EMFILE -> 503;
            default -> 500;
        };
    }

    /** Returns the error as nginx logs it. */
    public String reason() {
        return errno == 0
                ? "0: not a regular file"
                : SystemError.of(errno)
                        .map(SystemError::numberedText)
                        .orElse(errno + ": see errno(3)");
    }

    void release() {
        if (file != null) {
            file.release();
        }
    }
}
