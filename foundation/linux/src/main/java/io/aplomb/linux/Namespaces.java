package io.aplomb.linux;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.invoke.MethodHandle;
import java.util.function.Supplier;

/** Views of the system that a thread may have of its own (namespaces(7)). */
public final class Namespaces {

    private static final int CLONE_NEWNET = 0x4000_0000;

    private static final MethodHandle UNSHARE = Libc.intFunction("unshare", JAVA_INT);
    private static final MethodHandle SETNS = Libc.intFunction("setns", JAVA_INT, JAVA_INT);

    private Namespaces() {}

    /**
     * Gives the calling platform thread a network of its own: a loopback interface that is down,
     * and nothing else. Sockets it opens and processes it starts are in that network; it ends with
     * the last of them.
     *
     * @throws SystemCallException EPERM without CAP_SYS_ADMIN
     */
    public static void unshareNetwork() throws SystemCallException {
        int _ = Libc.call("unshare", (_, state) -> (int) UNSHARE.invokeExact(state, CLONE_NEWNET));
    }

    /**
     * Moves the calling platform thread into the network of a process, for the thread's life.
     * Sockets it opens belong there whichever thread uses them.
     *
     * @throws SystemCallException ENOENT when the process has gone, EPERM without CAP_SYS_ADMIN
     */
    public static void enterNetwork(long pid) throws SystemCallException {
        enter("/proc/%d/ns/net".formatted(pid));
    }

    /**
     * Has the calling platform thread open a socket in a network of ip-netns(8), and come back.
     *
     * @throws SystemCallException ENOENT when none has that name, EPERM without CAP_SYS_ADMIN
     */
    public static <T> T inNetwork(String name, Supplier<T> opener) throws SystemCallException {
        int home = Descriptors.openRead("/proc/thread-self/ns/net");
        try {
            enter(home); // A thread that may not come back must not leave.
            enter("/var/run/netns/" + name);
            try {
                return opener.get();
            } finally {
                enter(home);
            }
        } finally {
            Descriptors.close(home);
        }
    }

    private static void enter(String path) throws SystemCallException {
        int network = Descriptors.openRead(path);
        try {
            enter(network);
        } finally {
            Descriptors.close(network);
        }
    }

    private static void enter(int network) throws SystemCallException {
        int _ =
                Libc.call(
                        "setns",
                        (_, state) -> (int) SETNS.invokeExact(state, network, CLONE_NEWNET));
    }
}
