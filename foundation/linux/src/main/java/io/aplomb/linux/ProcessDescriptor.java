package io.aplomb.linux;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.Closeable;
import java.lang.invoke.MethodHandle;
import java.util.List;

/**
 * Process file descriptor (pidfd_open(2), Linux 5.3). It becomes readable for {@link Poller} when
 * the process exits, and is not affected by PID reuse. Thread-safe.
 */
public final class ProcessDescriptor implements Closeable {

    /** System call number, the same on all architectures. Older C libraries have no wrapper. */
    private static final long PIDFD_OPEN = 434;

    private static final MethodHandle SYSCALL =
            Libc.variadicIntFunction("syscall", 1, JAVA_LONG, JAVA_LONG, JAVA_LONG);

    private final int pid;
    private final int fd;

    private ProcessDescriptor(int pid, int fd) {
        this.pid = pid;
        this.fd = fd;
    }

    /**
     * Opens a close-on-exec descriptor for a running process.
     *
     * @throws SystemCallException with ESRCH if the process does not exist, or ENOSYS before Linux
     *     5.3
     */
    public static ProcessDescriptor open(int pid) throws SystemCallException {
        int fd =
                Libc.call(
                        "pidfd_open",
                        (_, state) -> (int) SYSCALL.invokeExact(state, PIDFD_OPEN, (long) pid, 0L));
        return new ProcessDescriptor(pid, fd);
    }

    public int pid() {
        return pid;
    }

    /** Returns the descriptor for {@link Poller}. */
    public int fd() {
        return fd;
    }

    /** Blocks until the process has exited. */
    public void awaitExit() throws SystemCallException {
        try (Poller poller = Poller.open()) {
            List<Integer> ready;
            do {
                ready = poller.await(List.of(fd), -1);
            } while (ready.isEmpty());
        }
    }

    @Override
    public void close() {
        Descriptors.release(fd);
    }
}
