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
    private @Nullable Event picture;
    private long shownNs;
    private boolean due;
    private boolean closed;

    /** Registers a viewer and sends it the last snapshot if that is recent; otherwise requests a new one at once. */
    void enter(Viewer viewer) throws IOException {
        lock.lock();
        try {
            if (closed || viewers.size() >= MAX_VIEWERS) {
                throw new IOException("too many viewers");
            }
            viewers.add(viewer);
            Event last = picture;
            if (last != null && System.nanoTime() - shownNs < FRESH_NS) {
                viewer.greet(last);
            } else {
                due = true;
            }
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Makes the next sample due immediately. */
    void hurry() {
        lock.lock();
        try {
            due = true;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    void leave(Viewer viewer) {
        lock.lock();
        try {
            viewers.remove(viewer);
        } finally {
            lock.unlock();
        }
    }

    boolean areThere() {
        lock.lock();
        try {
            return !viewers.isEmpty();
        } finally {
            lock.unlock();
        }
    }

    /** Waits until the next sample is due, which is immediately after a new viewer or an action. @return false if the console is closed */
    boolean awaitDue(long watchedMs, long unwatchedMs) throws InterruptedException {
        lock.lock();
        try {
            long beginNs = System.nanoTime();
            while (!closed && !due) {
                long pauseMs = viewers.isEmpty() ? unwatchedMs : watchedMs;
                long leftNs =
                        TimeUnit.MILLISECONDS.toNanos(pauseMs) - (System.nanoTime() - beginNs);
                if (leftNs <= 0) {
                    break;
                }
                var _ = changed.awaitNanos(leftNs);
            }
            due = false;
            return !closed;
        } finally {
            lock.unlock();
        }
    }

    /** Waits for at least one viewer. Returns false if the console is closed. */
    boolean awaitSomebody() throws InterruptedException {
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
    void show(Event whole, Event changes) {
        lock.lock();
        try {
            picture = whole;
            shownNs = System.nanoTime();
            for (Viewer viewer : viewers) {
                if (viewer.greeted()) {
                    viewer.offer(changes);
                } else {
                    viewer.greet(whole);
                }
            }
        } finally {
            lock.unlock();
        }
    }

    /** Sends an event to all viewers that have received a snapshot. */
    void tell(Event event) {
        lock.lock();
        try {
            viewers.stream().filter(Viewer::greeted).forEach(viewer -> viewer.offer(event));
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
