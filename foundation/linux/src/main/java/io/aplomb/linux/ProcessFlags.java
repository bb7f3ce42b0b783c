package io.aplomb.linux;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.invoke.MethodHandle;

/** Process attributes set through prctl(2). */
public final class ProcessFlags {
    private static final int PR_SET_DUMPABLE = 4;
    private static final int PR_SET_NO_NEW_PRIVS = 38;
    private static final MethodHandle PRCTL =
            Libc.variadicIntFunction(
                    "prctl", 1, JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG);

    private ProcessFlags() {}

    /** Re-enables core dumps, which the kernel disables after a change of user. */
    public static void allowCoreDumps() throws SystemCallException {
        switchOn(PR_SET_DUMPABLE);
    }

    /**
     * Permanently prevents programs started by the calling platform thread from gaining privileges
     * through setuid bits or file capabilities.
     */
    public static void forbidNewPrivileges() throws SystemCallException {
        switchOn(PR_SET_NO_NEW_PRIVS);
    }

    private static void switchOn(int flag) throws SystemCallException {
        Libc.call("prctl", (_, state) -> (int) PRCTL.invokeExact(state, flag, 1L, 0L, 0L, 0L));
    }
}
