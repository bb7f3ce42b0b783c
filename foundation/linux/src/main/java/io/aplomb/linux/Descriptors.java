package io.aplomb.linux;

import static io.aplomb.linux.Libc.callState;
import static io.aplomb.linux.Libc.check;
import static io.aplomb.linux.Libc.errno;
import static io.aplomb.linux.Libc.impossible;
import static io.aplomb.linux.Libc.intFunction;
import static io.aplomb.linux.Libc.longFunction;
import static io.aplomb.linux.Libc.variadicIntFunction;
import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/**
 * Operations on numeric file descriptors, which the JDK does not expose but inherited sockets
 * ({@code bind fd@N}) require.
 *
 * <p>Thread-safe. A failed call throws {@link SystemCallException}; {@code EINTR} is retried where
 * that is safe.
 */
public final class Descriptors {
    private static final int F_DUPFD_CLOEXEC = 1030;
    private static final int F_GETFD = 1;
    private static final int F_SETFD = 2;
    private static final int F_GETFL = 3;
    private static final int F_SETFL = 4;
    private static final int O_NONBLOCK = 04000;
    private static final int FD_CLOEXEC = 1;
    private static final int O_CLOEXEC = 02000000;
    private static final int O_PATH = 010000000;
    private static final int O_RDONLY = 0;
    private static final int O_WRONLY = 1;
    private static final int O_RDWR = 2;
    private static final int SHUT_RD = 0;
    private static final int SOL_SOCKET = 1;
    private static final int SO_TYPE = 3;
    private static final int SO_ACCEPTCONN = 30;
    private static final int SOCKADDR_STORAGE_BYTES = 128;

    private static final MethodHandle DUP = intFunction("dup", JAVA_INT);
    private static final MethodHandle DUP2 = intFunction("dup2", JAVA_INT, JAVA_INT);
    private static final MethodHandle CLOSE = intFunction("close", JAVA_INT);
    private static final MethodHandle FCNTL =
            variadicIntFunction("fcntl", 2, JAVA_INT, JAVA_INT, JAVA_INT);
    private static final MethodHandle PIPE2 = intFunction("pipe2", ADDRESS, JAVA_INT);
    private static final MethodHandle OPEN =
            variadicIntFunction("open", 2, ADDRESS, JAVA_INT, JAVA_INT);
    private static final MethodHandle MKFIFO = intFunction("mkfifo", ADDRESS, JAVA_INT);
    private static final MethodHandle READ = longFunction("read", JAVA_INT, ADDRESS, JAVA_LONG);
    private static final MethodHandle WRITE = longFunction("write", JAVA_INT, ADDRESS, JAVA_LONG);
    private static final MethodHandle GETSOCKOPT =
            intFunction("getsockopt", JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS, ADDRESS);
    private static final MethodHandle SHUTDOWN = intFunction("shutdown", JAVA_INT, JAVA_INT);
    private static final MethodHandle LISTEN = intFunction("listen", JAVA_INT, JAVA_INT);
    private static final MethodHandle GETSOCKNAME =
            intFunction("getsockname", JAVA_INT, ADDRESS, ADDRESS);

    /** Lazy holder for the functions of terminals, which few processes need. */
    private static final class Terminals {
        static final MethodHandle ISATTY = intFunction("isatty", JAVA_INT);
        static final MethodHandle TCGETPGRP = intFunction("tcgetpgrp", JAVA_INT);
        static final MethodHandle GETPGRP = intFunction("getpgrp");

        private Terminals() {}
    }

    private Descriptors() {}

    /** Address family of a socket, as returned by getsockname(2). */
    public enum Family {
        /** AF_UNIX: a path or an abstract name. */
        UNIX,
        /** AF_INET: IPv4. */
        INET,
        /** AF_INET6: IPv6. */
        INET6,
        /** Any unsupported family. */
        OTHER;

        static Family of(short number) {
            return switch (number) {
                case 1 -> UNIX;
                case 2 -> INET;
                case 10 -> INET6;
                default -> OTHER;
            };
        }
    }

    /** The two ends of a pipe, both close-on-exec. */
    public record Pipe(int readFd, int writeFd) {}

    /** Returns whether {@code fd} is open and refers to a terminal. */
    public static boolean isTerminal(int fd) {
        try {
            return Libc.callOnce(
                            "isatty", (_, state) -> (int) Terminals.ISATTY.invokeExact(state, fd))
                    == 1;
        } catch (SystemCallException closed) {
            return false;
        }
    }

    /**
     * Returns whether {@code fd} is the controlling terminal, and this process is in its
     * background. A read would then stop the process with SIGTTIN.
     */
    public static boolean isInBackground(int fd) {
        try {
            return Libc.callOnce(
                            "tcgetpgrp",
                            (_, state) -> (int) Terminals.TCGETPGRP.invokeExact(state, fd))
                    != Libc.callOnce(
                            "getpgrp", (_, state) -> (int) Terminals.GETPGRP.invokeExact(state));
        } catch (SystemCallException notControlling) {
            return false;
        }
    }

    /** Duplicates {@code fd} to the lowest free descriptor, which stays open across exec. */
    public static int dup(int fd) throws SystemCallException {
        return Libc.callOnce("dup", (_, state) -> (int) DUP.invokeExact(state, fd));
    }

    /** Duplicates {@code fd} to a close-on-exec descriptor numbered {@code lowest} or above. */
    public static int dupCloseOnExec(int fd, int lowest) throws SystemCallException {
        return fcntl(fd, F_DUPFD_CLOEXEC, lowest);
    }

    /**
     * Duplicates {@code fd} to {@code target}, closing {@code target} first. The copy stays open
     * across exec.
     */
    public static void dup2(int fd, int target) throws SystemCallException {
        Libc.callOnce("dup2", (_, state) -> (int) DUP2.invokeExact(state, fd, target));
    }

    /**
     * Closes {@code fd}. The descriptor is released even after an error other than EBADF
     * (close(2)).
     */
    public static void close(int fd) throws SystemCallException {
        Libc.callOnce("close", (_, state) -> (int) CLOSE.invokeExact(state, fd));
    }

    /**
     * Opens a FIFO for reading and writing, so that the call does not block and writes need no
     * reader. Writing to a full FIFO fails with EAGAIN.
     */
    public static int openPipe(String path) throws SystemCallException {
        return Libc.call(
                "open " + path,
                (arena, state) ->
                        (int)
                                OPEN.invokeExact(
                                        state,
                                        arena.allocateFrom(path),
                                        O_RDWR | O_CLOEXEC | O_NONBLOCK,
                                        0));
    }

    /** Opens an existing file write-only and close-on-exec. */
    public static int openWrite(String path) throws SystemCallException {
        return open(path, O_WRONLY);
    }

    /** Opens an existing file read-only and close-on-exec. */
    static int openRead(String path) throws SystemCallException {
        return open(path, O_RDONLY);
    }

    /**
     * Returns a close-on-exec descriptor that refers to a file without opening it (O_PATH), so that
     * a device or FIFO is not affected.
     */
    public static int openPath(String path) throws SystemCallException {
        return open(path, O_PATH);
    }

    /** Like {@link #openPath}, but if the last component is a symbolic link, refers to the link. */
    public static int openPathNoFollow(String path) throws SystemCallException {
        return open(path, O_PATH | AppendedFiles.O_NOFOLLOW);
    }

    /** Like {@link #openPathNoFollow(String)}, for a path in any encoding, without a terminator. */
    public static int openPathNoFollow(byte[] path) throws SystemCallException {
        int flags = O_PATH | AppendedFiles.O_NOFOLLOW | O_CLOEXEC;
        return Libc.call(
                "open",
                (arena, state) ->
                        (int) OPEN.invokeExact(state, FileNodes.text(arena, path), flags, 0));
    }

    static int open(String path, int direction) throws SystemCallException {
        return Libc.call(
                "open " + path,
                (arena, state) ->
                        (int)
                                OPEN.invokeExact(
                                        state, arena.allocateFrom(path), direction | O_CLOEXEC, 0));
    }

    /** Creates a FIFO (mkfifo(3)). Fails with EEXIST if the path exists. */
    public static void makePipe(String path, int mode) throws SystemCallException {
        Libc.call(
                "mkfifo " + path,
                (arena, state) -> (int) MKFIFO.invokeExact(state, arena.allocateFrom(path), mode));
    }

    /** Returns whether {@code fd} is an open descriptor of this process. */
    public static boolean isOpen(int fd) {
        try {
            fcntl(fd, F_GETFD, 0);
            return true;
        } catch (SystemCallException e) {
            return false;
        }
    }

    /** Like {@link #close}, but ignores an error. */
    public static void release(int fd) {
        try {
            close(fd);
        } catch (SystemCallException _) {
            // close(2) releases the descriptor even if it reports an error.
        }
    }

    /** Returns whether the close-on-exec flag of {@code fd} is set. */
    public static boolean closesOnExec(int fd) throws SystemCallException {
        return (fcntl(fd, F_GETFD, 0) & FD_CLOEXEC) != 0;
    }

    /** Sets or clears the close-on-exec flag of {@code fd}. */
    public static void closeOnExec(int fd, boolean close) throws SystemCallException {
        int flags = fcntl(fd, F_GETFD, 0);
        fcntl(fd, F_SETFD, close ? flags | FD_CLOEXEC : flags & ~FD_CLOEXEC);
    }

    /** Sets O_NONBLOCK on {@code fd}. This affects all processes that share the open file. */
    public static void makeNonBlocking(int fd) throws SystemCallException {
        int flags = fcntl(fd, F_GETFL, 0);
        fcntl(fd, F_SETFL, flags | O_NONBLOCK);
    }

    /** Returns whether {@code fd} is a listening stream socket (SO_ACCEPTCONN, socket(7)). */
    public static boolean isListening(int fd) throws SystemCallException {
        return socketOption(fd, SO_ACCEPTCONN) != 0;
    }

    /**
     * Starts listening on a bound stream socket (listen(2)).
     *
     * @param backlog maximum number of connections waiting to be accepted
     */
    public static void listen(int fd, int backlog) throws SystemCallException {
        Libc.callOnce("listen", (_, state) -> (int) LISTEN.invokeExact(state, fd, backlog));
    }

    /**
     * Makes a TCP socket refuse connections and release its port to other sockets until the next
     * {@link #listen}.
     */
    public static void stopListening(int fd) throws SystemCallException {
        Libc.call("shutdown", (_, state) -> (int) SHUTDOWN.invokeExact(state, fd, SHUT_RD));
    }

    /** Returns whether {@code fd} is a socket of any kind. */
    public static boolean isSocket(int fd) {
        try {
            socketOption(fd, SO_TYPE);
            return true;
        } catch (SystemCallException e) {
            return false;
        }
    }

    /**
     * Returns the address family of a socket. Fails with ENOTSOCK if {@code fd} is not a socket.
     */
    public static Family family(int fd) throws SystemCallException {
        return Family.of(ByteBuffer.wrap(socketName(fd)).order(ByteOrder.nativeOrder()).getShort());
    }

    /**
     * Returns the path to which a unix socket is bound. An abstract name starts with a NUL
     * character.
     */
    public static String unixName(int fd) throws SystemCallException {
        byte[] name = socketName(fd);
        return new String(name, Short.BYTES, name.length - Short.BYTES, StandardCharsets.UTF_8)
                .replaceFirst("\0+$", "");
    }

    private static byte[] socketName(int fd) throws SystemCallException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = callState(arena);
            MemorySegment address = arena.allocate(SOCKADDR_STORAGE_BYTES, 8);
            MemorySegment length = arena.allocateFrom(JAVA_INT, SOCKADDR_STORAGE_BYTES);
            check("getsockname", (int) GETSOCKNAME.invokeExact(state, fd, address, length), state);
            return address.toArray(JAVA_BYTE);
        } catch (SystemCallException e) {
            throw e;
        } catch (Throwable thrown) {
            throw impossible(thrown);
        }
    }

    /** Creates a pipe. */
    public static Pipe pipe() throws SystemCallException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = callState(arena);
            MemorySegment ends = arena.allocate(JAVA_INT, 2);
            check("pipe2", (int) PIPE2.invokeExact(state, ends, O_CLOEXEC), state);
            return new Pipe(ends.getAtIndex(JAVA_INT, 0), ends.getAtIndex(JAVA_INT, 1));
        } catch (SystemCallException e) {
            throw e;
        } catch (Throwable thrown) {
            throw impossible(thrown);
        }
    }

    /** Redirects standard input, output and error to /dev/null, as is usual for a daemon. */
    public static void silenceStandardStreams() throws SystemCallException {
        int devNull = openReadWrite("/dev/null");
        for (int fd = 0; fd <= 2; fd++) {
            dup2(devNull, fd);
        }
        if (devNull > 2) {
            close(devNull);
        }
    }

    /**
     * Reads at most {@code limitBytes}, blocking the calling thread. An empty array means end of
     * file.
     */
    public static byte[] read(int fd, int limitBytes) throws SystemCallException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = callState(arena);
            MemorySegment buffer = arena.allocate(limitBytes);
            long count;
            do {
                count = (long) READ.invokeExact(state, fd, buffer, (long) limitBytes);
            } while (count < 0 && errno(state) == SystemCallException.EINTR);
            if (count < 0) {
                throw new SystemCallException("read", errno(state));
            }
            return buffer.asSlice(0, count).toArray(JAVA_BYTE);
        } catch (SystemCallException e) {
            throw e;
        } catch (Throwable thrown) {
            throw impossible(thrown);
        }
    }

    /** Writes all of {@code bytes}. Blocks the calling thread. */
    public static void write(int fd, byte[] bytes) throws SystemCallException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = callState(arena);
            MemorySegment rest = arena.allocateFrom(JAVA_BYTE, bytes);
            while (rest.byteSize() > 0) {
                long count = (long) WRITE.invokeExact(state, fd, rest, rest.byteSize());
                if (count >= 0) {
                    rest = rest.asSlice(count);
                } else if (errno(state) != SystemCallException.EINTR) {
                    throw new SystemCallException("write", errno(state));
                }
            }
        } catch (SystemCallException e) {
            throw e;
        } catch (Throwable thrown) {
            throw impossible(thrown);
        }
    }

    /**
     * Writes as much as fits to a non-blocking descriptor.
     *
     * @return the number of bytes written, or 0 if the write would block
     */
    public static int writeSome(int fd, byte[] bytes, int offset) throws SystemCallException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = callState(arena);
            int count = bytes.length - offset;
            MemorySegment buffer = arena.allocate(count);
            MemorySegment.copy(bytes, offset, buffer, JAVA_BYTE, 0, count);
            long written;
            do {
                written = (long) WRITE.invokeExact(state, fd, buffer, (long) count);
            } while (written < 0 && errno(state) == SystemCallException.EINTR);
            if (written < 0 && errno(state) != SystemCallException.EAGAIN) {
                throw new SystemCallException("write", errno(state));
            }
            return (int) Math.max(0, written);
        } catch (SystemCallException e) {
            throw e;
        } catch (Throwable thrown) {
            throw impossible(thrown);
        }
    }

    /** Opens an existing file read-write and close-on-exec. */
    public static int openReadWrite(String path) throws SystemCallException {
        return Libc.callOnce(
                "open",
                (arena, state) ->
                        (int)
                                OPEN.invokeExact(
                                        state, arena.allocateFrom(path), O_RDWR | O_CLOEXEC, 0));
    }

    private static int fcntl(int fd, int command, int argument) throws SystemCallException {
        return Libc.callOnce(
                "fcntl", (_, state) -> (int) FCNTL.invokeExact(state, fd, command, argument));
    }

    private static int socketOption(int fd, int option) throws SystemCallException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = callState(arena);
            MemorySegment value = arena.allocate(JAVA_INT);
            MemorySegment length = arena.allocateFrom(JAVA_INT, Integer.BYTES);
            int result = (int) GETSOCKOPT.invokeExact(state, fd, SOL_SOCKET, option, value, length);
            check("getsockopt", result, state);
            return value.get(JAVA_INT, 0);
        } catch (SystemCallException e) {
            throw e;
        } catch (Throwable thrown) {
            throw impossible(thrown);
        }
    }
}
