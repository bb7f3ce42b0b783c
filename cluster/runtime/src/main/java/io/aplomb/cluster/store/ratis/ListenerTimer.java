package io.aplomb.cluster.store.ratis;

import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.apache.ratis.server.RaftServer;

/**
 * The election timer of a listener, which can deadlock its promotion in Ratis 3.3.0. The thread
 * that appends the new membership holds the server's monitor while it waits for the timer thread to
 * end (ServerState.updateConfiguration), and the timer thread takes that monitor whenever it wakes
 * up (FollowerState.runImpl).
 *
 * <p>A listener never starts an election, so its timer can be stopped beforehand. The promotion
 * starts a new one.
 */
final class ListenerTimer {
    private static final String THREAD_CLASS = "org.apache.ratis.server.impl.FollowerState";

    /** Spare room in the list of threads, for those that start while it is being filled. */
    private static final int SPARE_THREADS = 32;

    private ListenerTimer() {}

    /**
     * Stops the timer if this node is a listener, and waits for its thread to end.
     *
     * @throws IOException if the thread does not end in time
     */
    static void stop(RaftServer.Division division, Duration timeout)
            throws IOException, InterruptedException {
        // Ratis changes the role before it starts a follower's timer. With the role checked last,
        // these threads cannot be a follower's.
        List<Thread> timers = threads(division);
        if (!division.getInfo().isListener()) {
            return;
        }
        for (Thread timer : timers) {
            timer.interrupt();
            if (!timer.join(timeout)) {
                throw new IOException("the election timer of this listener does not stop");
            }
        }
    }

    /** Returns the live election timer threads of a server. */
    static List<Thread> threads(RaftServer.Division division) {
        ThreadGroup group = division.getThreadGroup();
        Thread[] threads = new Thread[group.activeCount() + SPARE_THREADS];
        return Arrays.stream(threads, 0, group.enumerate(threads))
                .filter(thread -> thread.getClass().getName().equals(THREAD_CLASS))
                .toList();
    }
}
