package io.aplomb.console.live;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** The connected viewers. Thread-safe. */
final class Viewers {

    /** Each viewer costs a thread and a queue; more indicate a bug or an attack. */
    private static final int MAX_VIEWERS = 200;

    private static final long FRESH_NS = TimeUnit.SECONDS.toNanos(1);

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final List<Viewer> viewers = new ArrayList<>();
    private @Nullable ServerSentEvent snapshot;
    private long publishedNs;
    private boolean due;
    private boolean closed;

    /**
     * Registers a viewer and sends it the last snapshot if that is recent; otherwise requests a new
     * one at once.
     */
    void add(Viewer viewer) throws IOException {
        lock.lock();
        try {
            if (closed || viewers.size() >= MAX_VIEWERS) {
                throw new IOException("too many viewers");
            }
            viewers.add(viewer);
            ServerSentEvent last = snapshot;
            if (last != null && System.nanoTime() - publishedNs < FRESH_NS) {
                viewer.offerSnapshot(last);
            } else {
                due = true;
            }
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Makes the next sample due immediately. */
    void requestSample() {
        lock.lock();
        try {
            due = true;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    void remove(Viewer viewer) {
        lock.lock();
        try {
            viewers.remove(viewer);
        } finally {
            lock.unlock();
        }
    }

    boolean hasViewers() {
        lock.lock();
        try {
            return !viewers.isEmpty();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Waits until the next sample is due, which is immediately after a new viewer or an action.
     *
     * @return false if the console is closed
     */
    boolean awaitDue(long watchedMs, long unwatchedMs) throws InterruptedException {
        lock.lock();
        try {
            long startNs = System.nanoTime();
            while (!closed && !due) {
                long pauseMs = viewers.isEmpty() ? unwatchedMs : watchedMs;
                long leftNs =
                        TimeUnit.MILLISECONDS.toNanos(pauseMs) - (System.nanoTime() - startNs);
                if (leftNs <= 0) {
                    break;
                }
                changed.awaitNanos(leftNs);
            }
            due = false;
            return !closed;
        } finally {
            lock.unlock();
        }
    }

    /** Waits for at least one viewer. Returns false if the console is closed. */
    boolean awaitViewer() throws InterruptedException {
        lock.lock();
        try {
            while (!closed && viewers.isEmpty()) {
                changed.await();
            }
            return !closed;
        } finally {
            lock.unlock();
        }
    }

    /** Sends the full snapshot to new viewers and the patch to the others. */
    void publish(ServerSentEvent whole, ServerSentEvent changes) {
        lock.lock();
        try {
            snapshot = whole;
            publishedNs = System.nanoTime();
            for (Viewer viewer : viewers) {
                if (viewer.hasSnapshot()) {
                    viewer.offer(changes);
                } else {
                    viewer.offerSnapshot(whole);
                }
            }
        } finally {
            lock.unlock();
        }
    }

    /** Sends an event to all viewers that have received a snapshot. */
    void broadcast(ServerSentEvent event) {
        lock.lock();
        try {
            viewers.stream().filter(Viewer::hasSnapshot).forEach(viewer -> viewer.offer(event));
        } finally {
            lock.unlock();
        }
    }

    void close() {
        lock.lock();
        try {
            closed = true;
            viewers.forEach(Viewer::end);
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
