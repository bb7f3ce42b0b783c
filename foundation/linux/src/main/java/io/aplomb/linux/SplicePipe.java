package io.aplomb.linux;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;

/**
 * Pipe that moves bytes between non-blocking sockets without copying them to user space
 * (splice(2)). Never blocks. Not thread-safe.
 */
public final class SplicePipe implements AutoCloseable {

    private static final int SPLICE_F_MOVE = 1;
    private static final int SPLICE_F_NONBLOCK = 2;
    private static final int F_SETPIPE_SZ = 1031;

    /** Larger than any pipe, so that the pipe's capacity limits each call. */
    private static final long ALL_BYTES = 1 << 30;

    private static final MethodHandle SPLICE =
            Libc.longFunction("splice", JAVA_INT, ADDRESS, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT);
    private static final MethodHandle FCNTL =
            Libc.variadicIntFunction("fcntl", 2, JAVA_INT, JAVA_INT, JAVA_INT);

    private final Descriptors.Pipe ends;
    private final MemorySegment state = Libc.callState(Arena.ofAuto());
    private int bufferedBytes;

    /**
     * Creates the pipe.
     *
     * @throws SystemCallException with EMFILE if the process cannot open two more descriptors
     */
    public SplicePipe() throws SystemCallException {
        ends = Descriptors.pipe();
    }

    /** Changes the capacity. Returns false if it exceeds the user's limit (pipe(7)). */
    public boolean resize(int sizeBytes) {
        try {
            return (int) FCNTL.invokeExact(state, ends.writeFd(), F_SETPIPE_SZ, sizeBytes) >= 0;
        } catch (Throwable thrown) {
            throw Libc.impossible(thrown);
        }
    }

    /**
     * Moves received data from a socket into the pipe. Returns the byte count, which is 0 if no
     * data is available or the stream has ended.
     */
    public int fill(int socket, long maxBytes) throws SystemCallException {
        int moved = splice(socket, ends.writeFd(), Math.min(maxBytes, ALL_BYTES));
        bufferedBytes += moved;
        return moved;
    }

    /** Moves as much data to a socket as it accepts, and returns the byte count. */
    public int drain(int socket) throws SystemCallException {
        int moved = splice(ends.readFd(), socket, bufferedBytes);
        bufferedBytes -= moved;
        return moved;
    }

    public int bufferedBytes() {
        return bufferedBytes;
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
