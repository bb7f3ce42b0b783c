package io.aplomb.linux;

import java.io.IOException;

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

    /**
     * Returns a description in the style of strerror(3), such as {@code "Address already in use"}.
     */
    public String reason() {
        String description = text(errno);
        return Character.toUpperCase(description.charAt(0)) + description.substring(1);
    }

    private static String name(int errno) {
        return switch (errno) {
            case EPERM -> "EPERM";
            case ENOENT -> "ENOENT";
            case ESRCH -> "ESRCH";
            case EINTR -> "EINTR";
            case 5 -> "EIO";
            case 7 -> "E2BIG";
            case 8 -> "ENOEXEC";
            case EBADF -> "EBADF";
            case 10 -> "ECHILD";
            case EAGAIN -> "EAGAIN";
            case 12 -> "ENOMEM";
            case 13 -> "EACCES";
            case 14 -> "EFAULT";
            case 16 -> "EBUSY";
            case EEXIST -> "EEXIST";
            case ENODEV -> "ENODEV";
            case 20 -> "ENOTDIR";
            case 22 -> "EINVAL";
            case 23 -> "ENFILE";
            case 24 -> "EMFILE";
            case 28 -> "ENOSPC";
            case 30 -> "EROFS";
            case 32 -> "EPIPE";
            case 38 -> "ENOSYS";
            case ENOTSOCK -> "ENOTSOCK";
            case 92 -> "ENOPROTOOPT";
            case 93 -> "EPROTONOSUPPORT";
            case EOPNOTSUPP -> "EOPNOTSUPP";
            case 98 -> "EADDRINUSE";
            case EADDRNOTAVAIL -> "EADDRNOTAVAIL";
            case 100 -> "ENETDOWN";
            case 101 -> "ENETUNREACH";
            case ENOBUFS -> "ENOBUFS";
            case 111 -> "ECONNREFUSED";
            default -> "errno " + errno;
        };
    }

    private static String text(int errno) {
        return switch (errno) {
            case EPERM -> "operation not permitted";
            case ENOENT -> "no such file or directory";
            case ESRCH -> "no such process";
            case EBADF -> "bad file descriptor";
            case 11 -> "resource temporarily unavailable";
            case 13 -> "permission denied";
            case 22 -> "invalid argument";
            case 24 -> "too many open files";
            case 32 -> "the other end is closed";
            case ENOTSOCK -> "not a socket";
            case 98 -> "address already in use";
            case 99 -> "cannot assign requested address";
            case 100 -> "the interface is down";
            case 101 -> "network unreachable";
            case 111 -> "connection refused";
            default -> "see errno(3)";
        };
    }
}
