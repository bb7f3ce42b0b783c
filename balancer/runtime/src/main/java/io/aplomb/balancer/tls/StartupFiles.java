package io.aplomb.balancer.tls;

import io.aplomb.balancer.tls.PrivilegedFileSet.Entry;
import io.aplomb.balancer.tls.PrivilegedFileSet.Kind;
import io.aplomb.base.Bytes;
import io.aplomb.host.file.ConfigurationCheck;
import io.aplomb.host.file.NamedFiles;
import io.aplomb.host.file.TextFile;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.Charset;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads TLS and configuration files, and caches those that root read at startup and the configured
 * {@code user} cannot read. These files stay open, so later writes to them are seen. A cached copy
 * is used only if permission is denied, and never if the file is known to have been replaced.
 *
 * <p>In a data plane, the files that its supervisor supplied take the place of those on disk. In
 * the supervisor, a {@link PrivilegedFileCollector} records them.
 *
 * <p>Static, because privileges apply to the whole process. Thread-safe.
 */
public final class StartupFiles {

    private static final Logger LOG = LoggerFactory.getLogger(StartupFiles.class);

    /**
     * Each open file uses a descriptor that connections could use. Further files are only cached.
     */
    private static final int MAX_OPEN_FILES = 128;

    private static final Map<Path, RandomAccessFile> OPEN = new ConcurrentHashMap<>();
    private static final Map<Path, Copy<Bytes>> FILES = new ConcurrentHashMap<>();
    private static final Map<Path, Copy<List<Path>>> DIRECTORIES = new ConcurrentHashMap<>();
    private static final Set<Path> UNCHECKED = ConcurrentHashMap.newKeySet();

    private static volatile PrivilegedFileSet supplied = PrivilegedFileSet.EMPTY;
    private static volatile boolean starting = true;

    private record Copy<T>(FileStamp stamp, T content) {}

    private interface PathReader<T> {
        T of(Path path) throws IOException;
    }

    private StartupFiles() {}

    /**
     * Reopens the files read so far that are not world-readable. Must be called before dropping
     * privileges.
     */
    public static void holdOpen() {
        FILES.keySet().stream()
                .filter(file -> Files.isRegularFile(file) && !isPublic(file))
                .sorted()
                .limit(MAX_OPEN_FILES)
                .forEach(StartupFiles::open);
    }

    private static boolean isPublic(Path file) {
        try {
            Path real = file.toRealPath();
            return Files.getPosixFilePermissions(real).contains(PosixFilePermission.OTHERS_READ)
                    && isReachable(file)
                    && isReachable(real);
        } catch (IOException unknown) {
            return false;
        }
    }

    private static boolean isReachable(Path file) throws IOException {
        for (Path parent = file.getParent(); parent != null; parent = parent.getParent()) {
            if (!Files.getPosixFilePermissions(parent)
                    .contains(PosixFilePermission.OTHERS_EXECUTE)) {
                return false;
            }
        }
        return true;
    }

    private static void open(Path file) {
        try {
            // Not a channel, which an interrupt of the reading thread would close permanently.
            OPEN.put(file, new RandomAccessFile(file.toFile(), "r"));
        } catch (IOException gone) {
            LOG.debug("only a copy of {} is kept: {}", file, gone.toString());
        }
    }

    private static synchronized void close(Path file) {
        RandomAccessFile open = OPEN.remove(file);
        try {
            if (open != null) {
                open.close();
            }
        } catch (IOException e) {
            LOG.debug("cannot close {}", file, e);
        }
    }

    /**
     * Discards the copies of files that are still readable and stops caching. Called after dropping
     * privileges.
     */
    public static void seal() {
        starting = false;
        OPEN.keySet().stream().filter(Files::isReadable).forEach(StartupFiles::close);
        FILES.keySet().removeIf(Files::isReadable);
        DIRECTORIES.keySet().removeIf(Files::isReadable);
    }

    /**
     * Returns and clears the paths whose copies were used without a staleness check because their
     * directory is inaccessible.
     */
    public static List<Path> takeUnchecked() {
        List<Path> taken = UNCHECKED.stream().sorted().toList();
        taken.forEach(UNCHECKED::remove);
        return taken;
    }

    /** Replaces the files of the supervisor. */
    public static void supply(PrivilegedFileSet files) {
        supplied = files;
    }

    public static PrivilegedFileSet supplied() {
        return supplied;
    }

    /**
     * Returns the content of a supplied file. A check first tries the disk, which tells it whether
     * the file is private.
     */
    private static byte[] content(Path file, Entry entry) throws IOException {
        if (ConfigurationCheck.isRunning()) {
            try {
                return NamedFiles.read(file);
            } catch (AccessDeniedException denied) {
                LOG.trace("checking with the supplied copy of {}", file);
            }
        }
        return switch (entry.kind()) {
            case FILE -> entry.content().toArray();
            case DIRECTORY ->
                    throw new FileSystemException(file.toString(), null, "Is a directory");
            case MISSING, WITHHELD -> throw new NoSuchFileException(file.toString());
        };
    }

    private static @Nullable Copy<?> copyOf(Path path) {
        Copy<?> file = FILES.get(key(path));
        return file == null ? DIRECTORIES.get(key(path)) : file;
    }

    /** Returns whether a file has a cached copy and is not known to have been deleted. */
    private static boolean hasCopy(Path file) {
        return FILES.containsKey(key(file)) && !Files.notExists(file);
    }

    /** Returns whether a configured file can be read, directly or from its cached copy. */
    public static boolean isReadable(Path file) {
        if (PrivilegedFileCollector.CURRENT.isBound()) {
            return PrivilegedFileCollector.CURRENT.get().isReadable(file);
        }
        Entry entry = supplied.find(file);
        return entry != null
                ? entry.kind() != Kind.MISSING
                : Files.isReadable(file) || hasCopy(file);
    }

    /** Returns whether the path is a directory, or was one when it was last accessible. */
    public static boolean isDirectory(Path path) {
        if (PrivilegedFileCollector.CURRENT.isBound()) {
            return PrivilegedFileCollector.CURRENT.get().isDirectory(path);
        }
        Entry entry = supplied.find(path);
        if (entry != null) {
            return entry.kind() == Kind.DIRECTORY;
        }
        if (Files.exists(path)) {
            return Files.isDirectory(path);
        }
        return DIRECTORIES.containsKey(key(path)) && !Files.notExists(path);
    }

    static boolean exists(Path file) {
        if (PrivilegedFileCollector.CURRENT.isBound()) {
            return PrivilegedFileCollector.CURRENT.get().exists(file);
        }
        Entry entry = supplied.find(file);
        return entry != null ? entry.kind() != Kind.MISSING : Files.exists(file) || hasCopy(file);
    }

    /** Reads a file without using a possibly stale copy. Does not cache it at startup. */
    public static byte[] current(Path file) throws IOException {
        if (PrivilegedFileCollector.CURRENT.isBound()) {
            return PrivilegedFileCollector.CURRENT.get().bytes(file);
        }
        Entry entry = supplied.find(file);
        if (entry != null) {
            return content(file, entry);
        }
        try {
            return NamedFiles.read(file);
        } catch (AccessDeniedException denied) {
            if (Files.exists(file)) {
                return bytes(file);
            }
            throw denied;
        }
    }

    /** Reads a file, falling back to its cached copy if permission is denied. */
    public static byte[] bytes(Path file) throws IOException {
        if (PrivilegedFileCollector.CURRENT.isBound()) {
            return PrivilegedFileCollector.CURRENT.get().bytes(file);
        }
        Entry entry = supplied.find(file);
        if (entry != null) {
            return content(file, entry);
        }
        if (!Files.isReadable(file)) {
            refresh(key(file));
        }
        return read(file, FILES, path -> Bytes.of(TextFile.bytes(path, NamedFiles.MAX_BYTES)))
                .toArray();
    }

    /**
     * Rereads a file through its open descriptor, unless its path is known to refer to another file
     * now.
     */
    private static synchronized void refresh(Path file) throws IOException {
        RandomAccessFile open = OPEN.get(file);
        Copy<Bytes> copy = FILES.get(file);
        if (open == null || copy == null) {
            return;
        }
        FileStamp now = FileStamp.of(file);
        boolean hidden = now.equals(FileStamp.ABSENT);
        if (hidden || Objects.equals(now.key(), copy.stamp().key())) {
            byte[] content = new byte[Math.toIntExact(open.length())];
            open.seek(0);
            open.readFully(content);
            FILES.put(file, new Copy<>(hidden ? copy.stamp() : now, Bytes.of(content)));
        }
    }

    static String text(Path file, Charset charset) throws IOException {
        return new String(bytes(file), charset);
    }

    /** Returns the regular files of a directory in name order. */
    public static List<Path> list(Path directory) throws IOException {
        if (PrivilegedFileCollector.CURRENT.isBound()) {
            return PrivilegedFileCollector.CURRENT.get().names(directory).stream()
                    .map(directory::resolve)
                    .toList();
        }
        Entry entry = supplied.find(directory);
        return entry != null && entry.kind() == Kind.DIRECTORY
                ? entry.names().stream().map(directory::resolve).toList()
                : read(directory, DIRECTORIES, StartupFiles::names).stream()
                        .map(directory::resolve)
                        .toList();
    }

    private static List<Path> names(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.filter(entry -> Files.isRegularFile(entry) || hasCopy(entry))
                    .map(Path::getFileName)
                    .sorted()
                    .toList();
        }
    }

    /** Returns a path's stamp. A path that has become inaccessible counts as unchanged. */
    static FileStamp stamp(Path path) {
        Entry entry = supplied.find(path);
        if (entry != null) {
            return entry.stamp();
        }
        FileStamp now = FileStamp.of(path);
        Copy<?> copy = copyOf(path);
        return copy != null && now.equals(FileStamp.ABSENT) && !Files.notExists(path)
                ? copy.stamp()
                : now;
    }

    private static <T> T read(Path path, Map<Path, Copy<T>> copies, PathReader<T> reader)
            throws IOException {
        FileStamp now = FileStamp.of(path);
        try {
            T content = reader.of(path);
            if (starting) {
                copies.put(key(path), new Copy<>(now, content));
            } else {
                copies.remove(key(path));
                close(key(path));
            }
            return content;
        } catch (AccessDeniedException denied) {
            Copy<T> copy = copies.get(key(path));
            if (copy == null) {
                throw denied;
            }
            if (now.equals(FileStamp.ABSENT)) {
                UNCHECKED.add(key(path));
            } else if (!now.equals(copy.stamp())) {
                throw new IOException(
                        path
                                + " has changed since it was read, and the 'user' of the process may not read it: let that user read it, or restart",
                        denied);
            }
            return copy.content();
        }
    }

    private static Path key(Path path) {
        return path.toAbsolutePath();
    }
}
