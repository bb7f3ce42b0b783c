package io.aplomb.linux;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.FileNotFoundException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.net.NoRouteToHostException;
import java.nio.charset.Charset;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * An error number of Linux (errno(3)), with its English description. Thread-safe.
 *
 * <p>The exceptions of the JDK and of Netty often identify an error only by the text of
 * strerror(3). That text depends on the C library and the locale, and each JDK adds its own details
 * to it. Code that distinguishes errors, or that prints them as another program does, therefore
 * uses {@link #of(Throwable)} or {@link #reason} and does not examine the message.
 *
 * <p>The numbers are the same on x86-64 and arm64.
 */
public enum SystemError {
    EPERM(1, "Operation not permitted"),
    ENOENT(2, "No such file or directory"),
    ESRCH(3, "No such process"),
    EINTR(4, "Interrupted system call"),
    EIO(5, "Input/output error"),
    ENXIO(6, "No such device or address"),
    E2BIG(7, "Argument list too long"),
    ENOEXEC(8, "Exec format error"),
    EBADF(9, "Bad file descriptor"),
    ECHILD(10, "No child processes"),
    EAGAIN(11, "Resource temporarily unavailable"),
    ENOMEM(12, "Cannot allocate memory"),
    EACCES(13, "Permission denied"),
    EFAULT(14, "Bad address"),
    EBUSY(16, "Device or resource busy"),
    EEXIST(17, "File exists"),
    ENODEV(19, "No such device"),
    ENOTDIR(20, "Not a directory"),
    EISDIR(21, "Is a directory"),
    EINVAL(22, "Invalid argument"),
    ENFILE(23, "Too many open files in system"),
    EMFILE(24, "Too many open files"),
    ENOSPC(28, "No space left on device"),
    EROFS(30, "Read-only file system"),
    EPIPE(32, "Broken pipe"),
    ENAMETOOLONG(36, "File name too long"),
    ENOSYS(38, "Function not implemented"),
    ELOOP(40, "Too many levels of symbolic links"),
    EBADFD(77, "File descriptor in bad state"),
    ENOTSOCK(88, "Socket operation on non-socket"),
    ENOPROTOOPT(92, "Protocol not available"),
    EPROTONOSUPPORT(93, "Protocol not supported"),
    EOPNOTSUPP(95, "Operation not supported"),
    EAFNOSUPPORT(97, "Address family not supported by protocol"),
    EADDRINUSE(98, "Address already in use"),
    EADDRNOTAVAIL(99, "Cannot assign requested address"),
    ENETDOWN(100, "Network is down"),
    ENETUNREACH(101, "Network is unreachable"),
    ECONNRESET(104, "Connection reset by peer"),
    ENOBUFS(105, "No buffer space available"),
    ENOTCONN(107, "Transport endpoint is not connected"),
    ETIMEDOUT(110, "Connection timed out"),
    ECONNREFUSED(111, "Connection refused"),
    EHOSTUNREACH(113, "No route to host"),
    EDQUOT(122, "Disk quota exceeded");

    /** Netty's prefix, such as {@code bind(..) failed with error(-98): }. */
    private static final Pattern NETTY_PREFIX = Pattern.compile("^\\w+\\(\\.*\\) failed[^:]*: ");

    /** The JDK's own text for {@link #ECONNRESET}, in every locale. */
    private static final String JDK_RESET = "Connection reset";

    /** The start of what the JDK appends to the description of {@link #ELOOP}. */
    private static final String JDK_LOOP_SUFFIX = " or unable to access";

    private final int number;
    private final String text;

    SystemError(int number, String text) {
        this.number = number;
        this.text = text;
    }

    /** Returns the description in the GNU C library's English, such as "Connection refused". */
    public String text() {
        return text;
    }

    /** Returns the description after the number, such as "111: Connection refused". */
    public String numberedText() {
        return number + ": " + text;
    }

    /** Returns whether an exception reports this error. Its causes are not examined. */
    public boolean matches(Throwable failure) {
        return of(failure).equals(Optional.of(this));
    }

    /**
     * Returns the error that an exception reports. Its causes are not examined.
     *
     * @return empty if it reports none of the errors listed here
     */
    public static Optional<SystemError> of(Throwable failure) {
        return switch (failure) {
            case SystemCallException call -> of(call.errno());
            case NoSuchFileException _ -> Optional.of(ENOENT);
            case AccessDeniedException _ -> Optional.of(EACCES);
            case FileAlreadyExistsException _ -> Optional.of(EEXIST);
            case NotDirectoryException _ -> Optional.of(ENOTDIR);
            case FileSystemException file -> described(Objects.toString(file.getReason(), ""));
            // Netty creates these two without a text.
            case FileNotFoundException _ when failure.getMessage() == null -> Optional.of(ENOENT);
            case NoRouteToHostException _ ->
                    described(message(failure)).or(() -> Optional.of(EHOSTUNREACH));
            default -> described(message(failure));
        };
    }

    /** Returns the error with a number; empty if it is not listed here. */
    public static Optional<SystemError> of(int number) {
        return Arrays.stream(values()).filter(error -> error.number == number).findFirst();
    }

    /**
     * Returns the {@link #text} of the error that an exception reports. For any other exception,
     * returns its message, or the name of its class if it has none.
     */
    public static String reason(Throwable failure) {
        return of(failure).map(SystemError::text).orElseGet(() -> message(failure));
    }

    private static String message(Throwable failure) {
        String message = failure.getMessage();
        return message == null || message.isBlank()
                ? failure.getClass().getSimpleName()
                : NETTY_PREFIX.matcher(message).replaceFirst("");
    }

    private static Optional<SystemError> described(String message) {
        if (begins(message, JDK_RESET)) {
            return Optional.of(ECONNRESET);
        }
        // The English texts come first, so that the usual case needs no call of the C library.
        return Arrays.stream(values())
                .filter(error -> begins(message, error.text))
                .findFirst()
                .or(() -> LocalTexts.described(message));
    }

    /**
     * Returns whether a message is a description, alone or followed by details such as {@code
     * (connect failed)} or an address.
     */
    private static boolean begins(String message, String description) {
        return message.startsWith(description)
                && (message.length() == description.length()
                        || message.startsWith(": ", description.length())
                        || message.startsWith(" (", description.length())
                        || message.startsWith(JDK_LOOP_SUFFIX, description.length()));
    }

    /** Lazy holder for the descriptions of this process's C library and locale. */
    private static final class LocalTexts {
        /** No description is nearly as long. */
        private static final int MAX_BYTES = 1024;

        private static final MethodHandle STRERROR = Libc.pointerFunction("strerror", JAVA_INT);
        private static final Map<SystemError, String> TEXTS = read();

        static Optional<SystemError> described(String message) {
            return TEXTS.entrySet().stream()
                    .filter(entry -> begins(message, entry.getValue()))
                    .map(Map.Entry::getKey)
                    .findFirst();
        }

        private static Map<SystemError, String> read() {
            Charset charset =
                    Charset.forName(
                            System.getProperty("native.encoding", "UTF-8"),
                            Charset.defaultCharset());
            Map<SystemError, String> texts = new EnumMap<>(SystemError.class);
            for (SystemError error : values()) {
                texts.put(error, new String(strerror(error.number), charset));
            }
            return texts;
        }

        private static byte[] strerror(int number) {
            try (Arena arena = Arena.ofConfined()) {
                MemorySegment text =
                        ((MemorySegment) STRERROR.invokeExact(Libc.callState(arena), number))
                                .reinterpret(MAX_BYTES);
                int length = 0;
                while (length < MAX_BYTES && text.get(JAVA_BYTE, length) != 0) {
                    length++;
                }
                return text.asSlice(0, length).toArray(JAVA_BYTE);
            } catch (Throwable thrown) {
                throw Libc.impossible(thrown);
            }
        }
    }
}
