package io.aplomb.linux;

import static io.aplomb.linux.Libc.intFunction;
import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;

/**
 * Registry of the child processes that this package started, which separates them from other
 * children such as adopted orphans ({@link Processes#adoptOrphans}).
 *
 * <p>Thread-safe.
 */
public final class Children {
    private static final int P_ALL = 0;
    private static final int P_PID = 1;
    private static final int WNOHANG = 1;
    private static final int WEXITED = 4;
    private static final int WNOWAIT = 0x01000000;
    private static final int ECHILD = 10;
    private static final int SIGINFO_BYTES = 128;

    /** Offset of si_pid in siginfo_t on 64-bit Linux (sigaction(2)). */
    private static final int SIGINFO_PID = 16;

    private static final MethodHandle WAITID =
            intFunction("waitid", JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT);
    private static final MethodHandle WAITPID = intFunction("waitpid", JAVA_INT, ADDRESS, JAVA_INT);

    /**
     * PIDs of the children that this package started and has not reaped. Not a set, because a PID
     * can be reused and added again between waitpid(2) and its removal.
     */
    private static final Queue<Integer> OWNED_PIDS = new ConcurrentLinkedQueue<>();

    /**
     * Starts in progress, whose PIDs are not registered yet. There is no lock, so a start that
     * hangs on an unavailable file system does not delay starting or reaping other children.
     */
    private static final Map<Thread, CompletableFuture<Void>> STARTING = new ConcurrentHashMap<>();

    /** How long after its beginning a start is waited for. One that takes longer is hung. */
    private static final long START_WAIT_S = 2;

    private Children() {}

    /** Action that starts a process and returns its PID. */
    interface Spawner {
        int start() throws SystemCallException;
    }

    /** Starts a child and registers it until it is reaped. */
    static int start(Spawner start) throws SystemCallException {
        CompletableFuture<Void> registered = new CompletableFuture<>();
        registered.completeOnTimeout(null, START_WAIT_S, TimeUnit.SECONDS);
        STARTING.put(Thread.currentThread(), registered);
        try {
            int pid = start.start();
            OWNED_PIDS.add(pid);
            return pid;
        } finally {
            STARTING.remove(Thread.currentThread());
            registered.complete(null);
        }
    }

    /**
     * Returns the PIDs of the children that this package started and has not reaped. Other code
     * must not reap them, because their owners would lose the exit status. Waits for the starts
     * that are in progress, unless they are hung, so the result covers every child that existed
     * before the call.
     */
    public static Set<Integer> ownedPids() {
        List.copyOf(STARTING.values()).forEach(CompletableFuture::join);
        return Set.copyOf(OWNED_PIDS);
    }

    /**
     * Reaps a child that has exited, whether registered or not (waitpid(2)).
     *
     * @return the wait status, or empty if the child is still running
     * @throws SystemCallException with ECHILD if the PID is not a child of this process
     */
    static OptionalInt reap(int pid) throws SystemCallException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment status = arena.allocate(JAVA_INT);
            int found =
                    Libc.call(
                            "waitpid",
                            (_, state) -> (int) WAITPID.invokeExact(state, pid, status, WNOHANG));
            if (found == 0) {
                return OptionalInt.empty();
            }
            OWNED_PIDS.remove(pid);
            return OptionalInt.of(status.get(JAVA_INT, 0));
        }
    }

    /** Blocks until the child exits, without reaping it (waitid(2)). */
    static void awaitExit(int pid) throws SystemCallException {
        await(P_PID, pid);
    }

    /**
     * Blocks until there is a child that has exited and has not been reaped (waitid(2)). The wait
     * cannot be interrupted.
     *
     * @return the child's PID, or empty if this process has no children
     */
    public static OptionalInt awaitAnyExit() throws SystemCallException {
        try {
            return OptionalInt.of(await(P_ALL, 0));
        } catch (SystemCallException e) {
            if (e.errno() == ECHILD) {
                return OptionalInt.empty();
            }
            throw e;
        }
    }

    private static int await(int idType, int pid) throws SystemCallException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment info = arena.allocate(SIGINFO_BYTES, Long.BYTES);
            Libc.call(
                    "waitid",
                    (_, state) ->
                            (int) WAITID.invokeExact(state, idType, pid, info, WEXITED | WNOWAIT));
            return info.get(JAVA_INT, SIGINFO_PID);
        }
    }
}
