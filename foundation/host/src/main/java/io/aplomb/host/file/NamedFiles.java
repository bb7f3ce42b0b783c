package io.aplomb.host.file;

import io.aplomb.host.account.SystemAccount;
import io.aplomb.linux.Descriptors;
import io.aplomb.linux.SystemCallException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Reader for files whose names come from a configuration or from another user. It reads only
 * regular files, up to {@link #MAX_BYTES} and for at most ten seconds. Devices and FIFOs are never
 * opened, because that alone can block or have an effect, such as arming a watchdog. {@code
 * /dev/null} reads as empty, as in {@code errorfile 408 /dev/null}.
 *
 * <p>Reads during a {@link ConfigurationCheck} are reported to it. Thread-safe.
 */
public final class NamedFiles {
    /**
     * The size limit: a sixteenth of the heap, because a parser holds several copies of a text, but
     * at least 16 MiB and at most 1 GiB.
     */
    public static final int MAX_BYTES =
            Math.clamp(Runtime.getRuntime().maxMemory() / 16, 16 << 20, 1 << 30);

    /** Ample for a slow disk; a file server that has stopped answering must not block a reload. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** Bounds the threads that a hung file system can hold in uninterruptible reads. */
    private static final int MAX_READERS = 32;

    private static final Path NULL_DEVICE = Path.of("/dev/null");
    private static final Path DESCRIPTORS = Path.of("/proc/self/fd");
    private static final int EACCES = 13;

    private static final ExecutorService READERS =
            new ThreadPoolExecutor(
                    0,
                    MAX_READERS,
                    1,
                    TimeUnit.SECONDS,
                    new SynchronousQueue<>(),
                    Thread.ofPlatform().daemon().name("file-reader").factory());

    /** A file's bytes, and whether every user may read it. */
    record Content(byte[] bytes, boolean worldReadable) {}

    private NamedFiles() {}

    /**
     * Reads a whole file. No exception quotes its content.
     *
     * @throws NoSuchFileException if it does not exist
     * @throws AccessDeniedException if this process may not read it
     * @throws FileSystemException if it is not a regular file, or exceeds the size or time limit
     */
    public static byte[] read(Path file) throws IOException {
        if (file.equals(NULL_DEVICE)) {
            return new byte[0];
        }
        return ConfigurationCheck.isRunning()
                ? ConfigurationCheck.current().read(file)
                : read(file, MAX_BYTES, TIMEOUT).bytes();
    }

    /** Like {@link #read(Path)}, with the permissions of an account. */
    public static byte[] read(Path file, SystemAccount account) throws IOException {
        return within(
                        TIMEOUT,
                        file,
                        () -> new Content(bytes(account.open(file), file, MAX_BYTES), false))
                .bytes();
    }

    /**
     * Like {@link #read(Path)}, for a program that can compute with the content. During a {@link
     * ConfigurationCheck}, a file that not every user may read is refused, because the verdicts of
     * repeated checks would reveal it.
     */
    public static byte[] readForProgram(Path file) throws IOException {
        return ConfigurationCheck.isRunning()
                ? ConfigurationCheck.current().readPublic(file)
                : read(file);
    }

    static Content read(Path file, int maxBytes, Duration timeout) throws IOException {
        return within(timeout, file, () -> content(file, maxBytes));
    }

    static Content within(Duration timeout, Path file, Callable<Content> reader)
            throws IOException {
        Future<Content> result;
        try {
            result = READERS.submit(reader);
        } catch (RejectedExecutionException busy) {
            throw refusal(file, "too many reads are waiting for the file system");
        }
        try {
            return result.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException slow) {
            throw refusal(file, "reading takes too long");
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException(file + ": interrupted");
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof IOException cause ? cause : new IOException(failed);
        } finally {
            result.cancel(true);
        }
    }

    /** Examines and reads through one descriptor, so that the file cannot be swapped in between. */
    private static Content content(Path file, int maxBytes) throws IOException {
        int fd = locate(file);
        Path pinned = DESCRIPTORS.resolve(Integer.toString(fd));
        try {
            PosixFileAttributes found = Files.readAttributes(pinned, PosixFileAttributes.class);
            if (!found.isRegularFile()) {
                throw refusal(file, found.isDirectory() ? "Is a directory" : "not a regular file");
            }
            if (found.size() > maxBytes) {
                throw tooLarge(file, maxBytes);
            }
            return new Content(
                    bytes(FileChannel.open(pinned), file, maxBytes),
                    isWorldReadable(Files.readSymbolicLink(pinned), found));
        } catch (AccessDeniedException denied) {
            throw new AccessDeniedException(file.toString());
        } finally {
            Descriptors.close(fd);
        }
    }

    /** Uses a channel, because an interrupt ends its reads. Files in /proc report no size. */
    private static byte[] bytes(FileChannel channel, Path file, int maxBytes) throws IOException {
        try (InputStream in = Channels.newInputStream(channel)) {
            byte[] bytes = in.readNBytes(maxBytes + 1);
            if (bytes.length > maxBytes) {
                throw tooLarge(file, maxBytes);
            }
            return bytes;
        }
    }

    private static int locate(Path file) throws IOException {
        try {
            return Descriptors.openPath(file.toString());
        } catch (SystemCallException failed) {
            throw switch (failed.errno()) {
                case SystemCallException.ENOENT -> new NoSuchFileException(file.toString());
                case EACCES -> new AccessDeniedException(file.toString());
                default -> refusal(file, "cannot be opened (" + failed.errnoName() + ")");
            };
        }
    }

    /** Files in /proc do not count: their modes do not say who may read them. */
    private static boolean isWorldReadable(Path real, PosixFileAttributes attributes) {
        try {
            for (Path parent = real.getParent(); parent != null; parent = parent.getParent()) {
                if (!Files.getPosixFilePermissions(parent)
                        .contains(PosixFilePermission.OTHERS_EXECUTE)) {
                    return false;
                }
            }
            return !real.startsWith("/proc")
                    && attributes.permissions().contains(PosixFilePermission.OTHERS_READ);
        } catch (IOException unknown) {
            return false;
        }
    }

    private static FileSystemException tooLarge(Path file, int maxBytes) {
        return refusal(file, "larger than the limit of " + maxBytes + " bytes");
    }

    static FileSystemException refusal(Path file, String reason) {
        return new FileSystemException(file.toString(), null, reason);
    }
}
