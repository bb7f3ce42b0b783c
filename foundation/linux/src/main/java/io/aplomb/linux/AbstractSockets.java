package io.aplomb.linux;

import static io.aplomb.linux.Libc.callState;
import static io.aplomb.linux.Libc.check;
import static io.aplomb.linux.Libc.impossible;
import static io.aplomb.linux.Libc.intFunction;
import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;

/**
 * Unix stream sockets in the abstract namespace (unix(7)).
 *
 * <p>Names are zero-padded to the full length of {@code sun_path}, as with HAProxy's {@code abns@}.
 * Neither the JDK nor Netty supports such addresses. Thread-safe.
 */
public final class AbstractSockets {

    private static final int AF_UNIX = 1;
    private static final int SOCK_STREAM = 1;
    private static final int SOCK_NONBLOCK = 04000;
    private static final int SOCK_CLOEXEC = 02000000;

    /** {@code sizeof(struct sockaddr_un)}: the family plus 108 bytes of {@code sun_path}. */
    private static final int SOCKADDR_BYTES = 110;

    private static final int NAME_OFFSET = 3;

    private static final MethodHandle SOCKET = intFunction("socket", JAVA_INT, JAVA_INT, JAVA_INT);
    private static final MethodHandle BIND = intFunction("bind", JAVA_INT, ADDRESS, JAVA_INT);
    private static final MethodHandle CONNECT = intFunction("connect", JAVA_INT, ADDRESS, JAVA_INT);

    private AbstractSockets() {}

    /** Returns a new non-blocking, close-on-exec socket that listens on the name. */
    public static int listen(String name, int backlog) throws SystemCallException {
        int fd = openSocket("bind", BIND, name);
        try {
            Descriptors.listen(fd, backlog);
            return fd;
        } catch (SystemCallException e) {
            Descriptors.close(fd);
            throw e;
        }
    }

    /**
     * Returns a new non-blocking, close-on-exec socket connected to the name. Does not block,
     * because a unix socket connects or fails immediately.
     *
     * @throws SystemCallException with EAGAIN if the listener's backlog is full
     */
    public static int connect(String name) throws SystemCallException {
        return openSocket("connect", CONNECT, name);
    }

    private static int openSocket(String function, MethodHandle handle, String name)
            throws SystemCallException {
        int fd = socket();
        try {
            call(function, handle, fd, name);
            return fd;
        } catch (SystemCallException e) {
            Descriptors.close(fd);
            throw e;
        }
    }

    private static int socket() throws SystemCallException {
        int type = SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC;
        return Libc.callOnce(
                "socket", (_, state) -> (int) SOCKET.invokeExact(state, AF_UNIX, type, 0));
    }

    private static void call(String function, MethodHandle handle, int fd, String name)
            throws SystemCallException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = callState(arena);
            MemorySegment address = arena.allocate(SOCKADDR_BYTES, JAVA_SHORT.byteAlignment());
            address.set(JAVA_SHORT, 0, (short) AF_UNIX);
            byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
            int count = Math.min(bytes.length, SOCKADDR_BYTES - NAME_OFFSET);
            MemorySegment.copy(bytes, 0, address, JAVA_BYTE, NAME_OFFSET, count);
            check(function, (int) handle.invokeExact(state, fd, address, SOCKADDR_BYTES), state);
        } catch (SystemCallException e) {
            throw e;
        } catch (Throwable thrown) {
            throw impossible(thrown);
        }
    }
}
