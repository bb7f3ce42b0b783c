package io.aplomb.linux;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.List;

/**
 * The user and groups of a single thread (credentials(7)). The C library's functions change all
 * threads, so this class makes the system calls itself. It supports x86-64 and the architectures
 * with the kernel's generic system call table, such as AArch64.
 */
public final class ThreadCredentials {
    private static final boolean X86 = "amd64".equals(System.getProperty("os.arch"));
    private static final long SYS_SETGROUPS = X86 ? 116 : 159;
    private static final long SYS_SETRESUID = X86 ? 117 : 147;
    private static final long SYS_SETRESGID = X86 ? 119 : 149;
    private static final long UNCHANGED = -1;

    private static final MethodHandle SYSCALL =
            Libc.variadicIntFunction("syscall", 1, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG);

    private ThreadCredentials() {}

    /**
     * Sets the effective IDs and the supplementary groups of the calling platform thread, which
     * loses its effective capabilities unless the user is root. The file system IDs alone would not
     * do, because {@code /proc/sys} checks the effective user. The real and saved IDs stay, so the
     * user can neither signal nor trace this process.
     *
     * @throws SystemCallException with EPERM if the thread is not root
     */
    public static void assume(int uid, int gid, List<Integer> groups) throws SystemCallException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment list =
                    arena.allocateFrom(
                            JAVA_INT, groups.stream().mapToInt(Integer::intValue).toArray());
            call("setgroups", SYS_SETGROUPS, groups.size(), list.address());
        }
        call("setresgid", SYS_SETRESGID, UNCHANGED, Integer.toUnsignedLong(gid));
        call("setresuid", SYS_SETRESUID, UNCHANGED, Integer.toUnsignedLong(uid));
    }

    /**
     * Gives the calling thread root's effective user ID and capabilities again. A thread must do
     * this before it ends. It outlives {@link Thread#join} for a moment, and the C library aborts
     * the process if a change of the user or the groups succeeds in some threads and fails in
     * others (nptl(7)).
     */
    public static void resumeRoot() throws SystemCallException {
        call("setresuid", SYS_SETRESUID, UNCHANGED, 0);
    }

    private static void call(String name, long number, long first, long second)
            throws SystemCallException {
        Libc.call(
                name,
                (_, state) -> (int) SYSCALL.invokeExact(state, number, first, second, UNCHANGED));
    }
}
