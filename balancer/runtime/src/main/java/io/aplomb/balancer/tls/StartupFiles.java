package io.aplomb.balancer.tls;

import io.aplomb.base.Bytes;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.Charset;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the files of TLS and of the configuration, and keeps those that root read at the start and
 * {@code user} may not read again. They stay open, so that what is written into them later is seen.
 * A kept file stands in only where permission is denied, and never for one that is seen to have
 * been replaced. During a {@link Renewal} root brings the copies up to date; during a {@link
 * FileSurvey} this process is that root.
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

    /** Those whose copies are not from the start. */
    private static final Set<Path> HANDED = ConcurrentHashMap.newKeySet();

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

    static boolean isPublic(Path file) {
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

    /** Takes what root has found in the place of what was kept. */
    static synchronized void adopt(Path path, Handout.Entry entry) {
        if (entry instanceof Handout.Withheld) {
            return;
        }
        close(path);
        // The watch looks meanwhile: a copy is replaced, and never gone in between.
        if (entry instanceof Handout.File(FileStamp stamp, Bytes content)) {
            FILES.put(path, new Copy<>(stamp, content));
        } else {
            FILES.remove(path);
        }
        if (entry instanceof Handout.Directory(FileStamp stamp, List<Path> names)) {
            DIRECTORIES.put(path, new Copy<>(stamp, names));
        } else {
            DIRECTORIES.remove(path);
        }
        HANDED.add(path);
        UNCHECKED.remove(path);
    }

    static synchronized void forgetHandedExcept(Set<Path> needed) {
        Predicate<Path> outdated = path -> HANDED.contains(path) && !needed.contains(path);
        FILES.keySet().removeIf(outdated);
        DIRECTORIES.keySet().removeIf(outdated);
        HANDED.retainAll(needed);
    }

    /** Asks root about what is closed to this user, unless its copy is seen to be good. */
    private static void renew(Path path) {
        if (!Renewal.CURRENT.isBound() || Files.isReadable(path) || Files.notExists(path)) {
            return;
        }
        Copy<?> copy = copyOf(path);
        if (copy == null || !copy.stamp().equals(FileStamp.of(path))) {
            Renewal.CURRENT.get().ask(key(path));
        }
    }

    private static boolean isVouchedFor(Path path) {
        return Renewal.CURRENT.isBound() && Renewal.CURRENT.get().vouchesFor(key(path));
    }

    private static @Nullable Copy<?> copyOf(Path path) {
        Copy<?> file = FILES.get(key(path));
        return file == null ? DIRECTORIES.get(key(path)) : file;
    }

    /** Whether there is a copy of a file, which is not seen to be gone. */
    private static boolean has(Path file) {
        renew(file);
        return FILES.containsKey(key(file)) && !Files.notExists(file);
    }

    /** Whether a file that the configuration names can be read, itself or its copy. */
    public static boolean isReadable(Path file) {
        return FileSurvey.CURRENT.isBound()
                ? FileSurvey.CURRENT.get().isReadable(file)
                : Files.isReadable(file) || has(file);
    }

    /** Whether it is a directory, or was one when it could last be seen. */
    public static boolean isDirectory(Path path) {
        if (FileSurvey.CURRENT.isBound()) {
            return FileSurvey.CURRENT.get().isDirectory(path);
        }
        if (Files.exists(path)) {
            return Files.isDirectory(path);
        }
        renew(path);
        return DIRECTORIES.containsKey(key(path)) && !Files.notExists(path);
    }

    static boolean exists(Path file) {
        return FileSurvey.CURRENT.isBound()
                ? FileSurvey.CURRENT.get().exists(file)
                : Files.exists(file) || has(file);
    }

    /**
     * The content of a file, never from a copy that may be out of date. Makes none at the start.
     */
    public static byte[] current(Path file) throws IOException {
        if (FileSurvey.CURRENT.isBound()) {
            return FileSurvey.CURRENT.get().bytes(file);
        }
        try {
            return Files.readAllBytes(file);
        } catch (AccessDeniedException denied) {
            renew(file);
            if (Files.exists(file) || isVouchedFor(file)) {
                return bytes(file);
            }
            throw denied;
        }
    }

    /** The content of a file. */
    public static byte[] bytes(Path file) throws IOException {
        if (FileSurvey.CURRENT.isBound()) {
            return FileSurvey.CURRENT.get().bytes(file);
        }
        if (!Files.isReadable(file)) {
            renew(file);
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
    public static List<Path> list(Path directory) throws IOException {
        renew(directory);
        List<Path> names =
                FileSurvey.CURRENT.isBound()
                        ? FileSurvey.CURRENT.get().names(directory)
                        : read(directory, DIRECTORIES, StartupFiles::names);
        return names.stream().map(directory::resolve).toList();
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
        Copy<?> copy = copyOf(path);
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
                boolean missing =
                        Renewal.CURRENT.isBound() && Renewal.CURRENT.get().knowsMissing(key(path));
                throw missing ? new NoSuchFileException(path.toString()) : denied;
            }
            if (isVouchedFor(path)) {
                return copy.content();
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
