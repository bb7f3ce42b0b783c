package io.aplomb.linux;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;

/**
 * A pipe through which bytes go from one non-blocking socket to another without being copied to
 * user space (splice(2)). Never waits. For one thread at a time.
 */
public final class SplicePipe implements AutoCloseable {

    private static final int SPLICE_F_MOVE = 1;
    private static final int SPLICE_F_NONBLOCK = 2;
    private static final int F_SETPIPE_SZ = 1031;

    /** More than a pipe takes: its size is what bounds a call. */
    private static final long ALL_BYTES = 1 << 30;

    private static final MethodHandle SPLICE =
            Libc.longFunction("splice", JAVA_INT, ADDRESS, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT);
    private static final MethodHandle FCNTL =
            Libc.variadicIntFunction("fcntl", 2, JAVA_INT, JAVA_INT, JAVA_INT);

    private final Descriptors.Pipe ends;
    private final MemorySegment state = Libc.callState(Arena.ofAuto());
    private int heldBytes;

    /**
     * @throws SystemCallException EMFILE when the process has no two descriptors left
     */
    public SplicePipe() throws SystemCallException {
        ends = Descriptors.pipe();
    }

    /** Asks for another capacity; false when that is more than the user may have (pipe(7)). */
    public boolean resize(int sizeBytes) {
        try {
            return (int) FCNTL.invokeExact(state, ends.writeFd(), F_SETPIPE_SZ, sizeBytes) >= 0;
        } catch (Throwable thrown) {
            throw Libc.impossible(thrown);
        }
    }

    /** Takes what a socket has received; returns the bytes, 0 for none yet or none any more. */
    public int fill(int socket, long mostBytes) throws SystemCallException {
        int moved = splice(socket, ends.writeFd(), Math.min(mostBytes, ALL_BYTES));
        heldBytes += moved;
        return moved;
    }

    /** Gives a socket as much as it takes now; returns the bytes. */
    public int drain(int socket) throws SystemCallException {
        int moved = splice(ends.readFd(), socket, heldBytes);
        heldBytes -= moved;
        return moved;
    }

    public int heldBytes() {
        return heldBytes;
    }

    private int splice(int from, int to, long limitBytes) throws SystemCallException {
        long moved;
        try {
            moved =
                    (long)
                            SPLICE.invokeExact(
                                    state,
                                    from,
                                    MemorySegment.NULL,
                                    to,
                                    MemorySegment.NULL,
                                    limitBytes,
                                    SPLICE_F_MOVE | SPLICE_F_NONBLOCK);
        } catch (Throwable thrown) {
            throw Libc.impossible(thrown);
        }
        if (moved >= 0) {
            return (int) moved;
        }
        int errno = Libc.errno(state);
        if (errno == SystemCallException.EAGAIN || errno == SystemCallException.EINTR) {
            return 0;
        }
        throw new SystemCallException("splice", errno);
    }

    @Override
    public void close() throws SystemCallException {
        try {
            Descriptors.close(ends.readFd());
        } finally {
            Descriptors.close(ends.writeFd());
        }
    }
}
