package io.aplomb.linux;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.invoke.MethodHandle;

/** Memory locking that prevents the process from being swapped out (mlockall(2)). */
public final class MemoryLock {

    private static final int MCL_CURRENT = 1;
    private static final int MCL_FUTURE = 2;

    /**
     * Locks pages only when they are first touched, because the JVM reserves far more than it uses.
     */
    private static final int MCL_ONFAULT = 4;

    private static final MethodHandle MLOCKALL = Libc.intFunction("mlockall", JAVA_INT);

    private MemoryLock() {}

    /**
     * Locks all current and future pages in memory on first use.
     *
     * @throws SystemCallException with ENOMEM or EPERM if RLIMIT_MEMLOCK is too low and
     *     CAP_IPC_LOCK is missing, or EINVAL before Linux 4.4
     */
    public static void onFault() throws SystemCallException {
        Libc.call(
                "mlockall",
                (_, state) ->
                        (int) MLOCKALL.invokeExact(state, MCL_CURRENT | MCL_FUTURE | MCL_ONFAULT));
    }
}
