package io.aplomb.linux;

import static io.aplomb.linux.Libc.intFunction;
import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Blocking, close-on-exec unix stream sockets as file descriptors (unix(7)), for use with {@link
 * DescriptorPassing}, which the JDK's channels do not allow. Only the last component of a path
 * counts against the length limit of a socket address. Thread-safe.
 */
public final class UnixSockets {
    private static final int STREAM_CLOEXEC = 0x80001;
    private static final int SOCK_CLOEXEC = 0x80000;
    private static final int SOL_SOCKET = 1;
    private static final int SO_PEERCRED = 17;
    private static final int SO_RCVTIMEO = 20;
    private static final int SO_SNDTIMEO = 21;
    private static final int CREDENTIALS_BYTES = 12;

    private static final MethodHandle SOCKET = intFunction("socket", JAVA_INT, JAVA_INT, JAVA_INT);
    private static final MethodHandle SOCKETPAIR =
            intFunction("socketpair", JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS);
    private static final MethodHandle BIND = intFunction("bind", JAVA_INT, ADDRESS, JAVA_INT);
    private static final MethodHandle CONNECT = intFunction("connect", JAVA_INT, ADDRESS, JAVA_INT);
    private static final MethodHandle ACCEPT =
            intFunction("accept4", JAVA_INT, ADDRESS, ADDRESS, JAVA_INT);
    private static final MethodHandle GETSOCKOPT =
            intFunction("getsockopt", JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS, ADDRESS);
    private static final MethodHandle SETSOCKOPT =
            intFunction("setsockopt", JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT);

    private UnixSockets() {}

    /** Returns a socket that is bound to a new file and does not listen yet. */
    public static int bind(Path path) throws SystemCallException {
        return open("bind", BIND, path, Duration.ZERO);
    }

    /**
     * Returns a connected socket.
     *
     * @param timeout the limit for connecting and for each later read or write, which then fails
     *     with EAGAIN
     */
    public static int connect(Path path, Duration timeout) throws SystemCallException {
        return open("connect", CONNECT, path, timeout);
    }

    /** Returns two sockets that are connected to each other. */
    public static List<Integer> pair() throws SystemCallException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment ends = arena.allocate(JAVA_INT, 2);
            int family = SocketAddresses.AF_UNIX;
            Libc.call(
                    "socketpair",
                    (_, state) ->
                            (int) SOCKETPAIR.invokeExact(state, family, STREAM_CLOEXEC, 0, ends));
            return List.of(ends.getAtIndex(JAVA_INT, 0), ends.getAtIndex(JAVA_INT, 1));
        }
    }

    /** Waits for the next connection. */
    public static int accept(int listening) throws SystemCallException {
        MemorySegment none = MemorySegment.NULL;
        return Libc.call(
                "accept",
                (_, state) -> (int) ACCEPT.invokeExact(state, listening, none, none, SOCK_CLOEXEC));
    }

    /** Returns the effective UID that the peer had when it called connect(2) or listen(2). */
    public static int peerUid(int socket) throws SystemCallException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment credentials = arena.allocate(CREDENTIALS_BYTES, Integer.BYTES);
            MemorySegment size = arena.allocateFrom(JAVA_INT, CREDENTIALS_BYTES);
            Libc.call(
                    "getsockopt",
                    (_, state) ->
                            (int)
                                    GETSOCKOPT.invokeExact(
                                            state,
                                            socket,
                                            SOL_SOCKET,
                                            SO_PEERCRED,
                                            credentials,
                                            size));
            return credentials.getAtIndex(JAVA_INT, 1);
        }
    }

    private static int open(String name, MethodHandle function, Path path, Duration timeout)
            throws SystemCallException {
        int socket =
                Libc.call(
                        "socket",
                        (_, state) ->
                                (int)
                                        SOCKET.invokeExact(
                                                state, SocketAddresses.AF_UNIX, STREAM_CLOEXEC, 0));
        try {
            setTimeout(socket, SO_RCVTIMEO, timeout);
            setTimeout(socket, SO_SNDTIMEO, timeout);
            attach(name, function, socket, path.toAbsolutePath());
            return socket;
        } catch (SystemCallException refused) {
            Descriptors.close(socket);
            throw refused;
        }
    }

    private static void attach(String name, MethodHandle function, int socket, Path path)
            throws SystemCallException {
        int directory = Descriptors.openPath(String.valueOf(path.getParent()));
        try {
            byte[] address =
                    SocketAddresses.unix(
                            Path.of("/proc/self/fd/" + directory + "/" + path.getFileName()));
            Libc.call(
                    name + " " + path,
                    (arena, state) ->
                            (int)
                                    function.invokeExact(
                                            state,
                                            socket,
                                            arena.allocateFrom(JAVA_BYTE, address),
                                            address.length));
        } finally {
            Descriptors.close(directory);
        }
    }

    private static void setTimeout(int socket, int option, Duration timeout)
            throws SystemCallException {
        long[] time = {timeout.toSeconds(), timeout.toMillisPart() * 1000L};
        Libc.call(
                "setsockopt",
                (arena, state) ->
                        (int)
                                SETSOCKOPT.invokeExact(
                                        state,
                                        socket,
                                        SOL_SOCKET,
                                        option,
                                        arena.allocateFrom(JAVA_LONG, time),
                                        2 * Long.BYTES));
    }
}
