package io.aplomb.linux;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.invoke.MethodHandle;
import java.util.function.Supplier;

/** Network namespace operations for the calling thread (namespaces(7)). */
public final class Namespaces {

    private static final int CLONE_NEWNET = 0x4000_0000;

    private static final MethodHandle UNSHARE = Libc.intFunction("unshare", JAVA_INT);
    private static final MethodHandle SETNS = Libc.intFunction("setns", JAVA_INT, JAVA_INT);

    private Namespaces() {}

    /**
     * Moves the calling platform thread into a new network namespace that has only a loopback
     * interface, which is down. Sockets and processes that the thread creates belong to the
     * namespace, which exists until the last of them is gone.
     *
     * @throws SystemCallException with EPERM if CAP_SYS_ADMIN is missing
     */
    public static void unshareNetwork() throws SystemCallException {
        Libc.call("unshare", (_, state) -> (int) UNSHARE.invokeExact(state, CLONE_NEWNET));
    }

    /**
     * Permanently moves the calling platform thread into the network namespace of a process.
     * Sockets that it opens stay in that namespace, whichever thread uses them.
     *
     * @throws SystemCallException with ENOENT if the process has exited, or EPERM if CAP_SYS_ADMIN
     *     is missing
     */
    public static void enterNetwork(long pid) throws SystemCallException {
        enter("/proc/%d/ns/net".formatted(pid));
    }

    /**
     * Runs {@code opener} on the calling platform thread inside a named namespace (ip-netns(8)),
     * then restores the thread's namespace.
     *
     * @throws SystemCallException with ENOENT if the namespace does not exist, or EPERM if
     *     CAP_SYS_ADMIN is missing
     */
    public static <T> T inNetwork(String name, Supplier<T> opener) throws SystemCallException {
        int original = Descriptors.openRead("/proc/thread-self/ns/net");
        try {
            enter(original); // Fails early if the thread would not be permitted to return.
            enter("/var/run/netns/" + name);
            try {
                return opener.get();
            } finally {
                enter(original);
            }
        } finally {
            Descriptors.close(original);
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
        Libc.call("setns", (_, state) -> (int) SETNS.invokeExact(state, network, CLONE_NEWNET));
    }
}
