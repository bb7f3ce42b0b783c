package io.aplomb.linux;

import java.io.IOException;
import java.util.Locale;

/**
 * Failure of a system call, with the call's name and its errno.
 *
 * <p>Numbers and names are those of Linux on x86-64 and arm64, which agree on all values listed
 * here (errno(3)).
 */
public final class SystemCallException extends IOException {
    private static final long serialVersionUID = 1L;

    /** Bad file descriptor. */
    public static final int EBADF = 9;

    /** Operation not permitted. */
    public static final int EPERM = 1;

    /** No such file or directory. */
    public static final int ENOENT = 2;

    /** No such process, route or rule. */
    public static final int ESRCH = 3;

    /** Interrupted by a signal; the call may be repeated. */
    public static final int EINTR = 4;

    /** The call would block; try again later. */
    public static final int EAGAIN = 11;

    /** The object already exists. */
    public static final int EEXIST = 17;

    /** No such interface. */
    public static final int ENODEV = 19;

    /** Invalid argument. */
    public static final int EINVAL = 22;

    /** Address not available. */
    public static final int EADDRNOTAVAIL = 99;

    /** Operation not supported. */
    public static final int EOPNOTSUPP = 95;

    /** No buffer space; the kernel dropped a message. */
    public static final int ENOBUFS = 105;

    /** The descriptor is not a socket. */
    public static final int ENOTSOCK = 88;

    /** The other end no longer reads. */
    public static final int EPIPE = 32;

    /** The other end has closed the connection, and left data unread. */
    public static final int ECONNRESET = 104;

    private final String call;
    private final int errno;

    /** Creates the exception. Public only for this module's other packages. */
    public SystemCallException(String call, int errno) {
        super(call + ": " + name(errno) + " (" + text(errno) + ")");
        this.call = call;
        this.errno = errno;
    }

    /** Returns the name of the C function, such as {@code "dup2"}. */
    public String call() {
        return call;
    }

    public int errno() {
        return errno;
    }

    /**
     * Returns the symbolic name, such as {@code "EBADF"}, or {@code "errno 123"} if it is unknown.
     */
    public String errnoName() {
        return name(errno);
    }

    /** Returns the English description of strerror(3), such as {@code "Address already in use"}. */
    public String reason() {
        return SystemError.of(errno).map(SystemError::text).orElse("Unknown error " + errno);
    }

    private static String name(int errno) {
        return SystemError.of(errno).map(SystemError::name).orElse("errno " + errno);
    }

    private static String text(int errno) {
        return SystemError.of(errno)
                .map(error -> error.text().toLowerCase(Locale.ROOT))
                .orElse("see errno(3)");
    }
}
