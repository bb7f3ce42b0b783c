package io.aplomb.proxy.tls;

import io.aplomb.base.Bytes;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.Charset;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the files of TLS and of the configuration, and keeps those that root read at the start and
 * {@code user} may not read again: no master process stays root here. They stay open, so that what
 * is written into them later is seen. A kept file stands in only where permission is denied, and
 * never for one that is seen to have been replaced.
 *
 * <p>Static, as privileges are those of the whole process. Any thread.
 */
public final class StartupFiles {

    private static final Logger LOG = LoggerFactory.getLogger(StartupFiles.class);

    /** Each takes a descriptor from the connections. Of the files beyond, only a copy is kept. */
    private static final int MAX_OPEN_FILES = 128;

    private static final Map<Path, RandomAccessFile> OPEN = new ConcurrentHashMap<>();
    private static final Map<Path, Copy<Bytes>> FILES = new ConcurrentHashMap<>();
    private static final Map<Path, Copy<List<Path>>> DIRECTORIES = new ConcurrentHashMap<>();
    private static final Set<Path> UNCHECKED = ConcurrentHashMap.newKeySet();

    private static volatile boolean starting = true;

    private record Copy<T>(FileStamp stamp, T content) {}

    private interface Reading<T> {
        T of(Path path) throws IOException;
    }

    private StartupFiles() {}

    /** Before privileges are dropped: opens again what was read, and not everybody may read. */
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
        for (Path above = file.getParent(); above != null; above = above.getParent()) {
            if (!Files.getPosixFilePermissions(above)
                    .contains(PosixFilePermission.OTHERS_EXECUTE)) {
                return false;
            }
        }
        return true;
    }

    private static void open(Path file) {
        try {
            // Not a channel, which an interrupt of its reader would close for good.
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

    /** Once privileges are dropped: forgets what can still be read, and keeps nothing further. */
    public static void seal() {
        starting = false;
        OPEN.keySet().stream().filter(Files::isReadable).forEach(StartupFiles::close);
        FILES.keySet().removeIf(Files::isReadable);
        DIRECTORIES.keySet().removeIf(Files::isReadable);
    }

    /**
     * The copies used since the last call whose files are in a directory that cannot be entered.
     */
    public static List<Path> takeUnchecked() {
        List<Path> taken = UNCHECKED.stream().sorted().toList();
        taken.forEach(UNCHECKED::remove);
        return taken;
    }

    /** Whether there is a copy of a file, which is not seen to be gone. */
    public static boolean has(Path file) {
        return FILES.containsKey(key(file)) && !Files.notExists(file);
    }

    /** Whether it is a directory, or was one when it could last be seen. */
    public static boolean isDirectory(Path path) {
        return Files.exists(path)
                ? Files.isDirectory(path)
                : DIRECTORIES.containsKey(key(path)) && !Files.notExists(path);
    }

    static boolean exists(Path file) {
        return Files.exists(file) || has(file);
    }

    /** The content of a file. */
    public static byte[] bytes(Path file) throws IOException {
        if (!Files.isReadable(file)) {
            refresh(key(file));
        }
        return read(file, FILES, path -> Bytes.of(Files.readAllBytes(path))).toArray();
    }

    /** Takes up what was written into an open file, unless its name is seen to be another's. */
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

    /** The regular files of a directory, in the order of their names. */
    static List<Path> list(Path directory) throws IOException {
        return read(directory, DIRECTORIES, StartupFiles::names).stream()
                .map(directory::resolve)
                .toList();
    }

    private static List<Path> names(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.filter(entry -> Files.isRegularFile(entry) || has(entry))
                    .map(Path::getFileName)
                    .sorted()
                    .toList();
        }
    }

    /** What cannot be seen any more counts as unchanged. */
    static FileStamp stamp(Path path) {
        FileStamp now = FileStamp.of(path);
        Copy<?> copy =
                FILES.containsKey(key(path)) ? FILES.get(key(path)) : DIRECTORIES.get(key(path));
        return copy != null && now.equals(FileStamp.ABSENT) && !Files.notExists(path)
                ? copy.stamp()
                : now;
    }

    private static <T> T read(Path path, Map<Path, Copy<T>> copies, Reading<T> reading)
            throws IOException {
        FileStamp now = FileStamp.of(path);
        try {
            T content = reading.of(path);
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
                                + " has changed since the start, and the 'user' of the process may not read it: let that user read it, or restart",
                        denied);
            }
            return copy.content();
        }
    }

    private static Path key(Path path) {
        return path.toAbsolutePath();
    }
}
