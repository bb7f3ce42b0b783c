package io.aplomb.cluster.watchdog;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Pending commands for the lease watchdog. Only the latest lease and the latest state of each
 * resource are kept, so the outbox does not grow while it is not drained. Thread-safe.
 */
final class WatchdogOutbox {

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private LeaseWatchdogSettings settings;
    private boolean settingsChanged;

    /** All registered resources. */
    private final Map<String, LeasedResource> resources = new LinkedHashMap<>();

    /** The changes that have not been sent yet. */
    private final Map<String, WatchdogCommand> changes = new LinkedHashMap<>();

    private List<CompletableFuture<Void>> waiting = new ArrayList<>();
    private final Deque<Sent> sent = new ArrayDeque<>();
    private WatchdogCommand.@Nullable Lease lease;
    private boolean leaseChanged;
    private boolean closed;
    private boolean stopsAll;
    private long marks;

    /** A batch that was sent. The futures in {@code waiting} complete when it is acknowledged. */
    private record Sent(long mark, List<CompletableFuture<Void>> waiting) {}

    WatchdogOutbox(LeaseWatchdogSettings settings) {
        this.settings = settings;
    }

    void configure(LeaseWatchdogSettings changedSettings) {
        lock.lock();
        try {
            settingsChanged = settingsChanged || !settings.equals(changedSettings);
            settings = changedSettings;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    LeaseWatchdogSettings settings() {
        lock.lock();
        try {
            return settings;
        } finally {
            lock.unlock();
        }
    }

    void lease(WatchdogCommand.Lease changedLease) {
        lock.lock();
        try {
            lease = changedLease;
            leaseChanged = true;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    CompletableFuture<Void> register(LeasedResource resource) {
        CompletableFuture<Void> acknowledged = new CompletableFuture<>();
        lock.lock();
        try {
            resources.put(resource.id(), resource);
            changes.put(resource.id(), new WatchdogCommand.Register(resource));
            waiting.add(acknowledged);
            changed.signalAll();
        } finally {
            lock.unlock();
        }
        return acknowledged;
    }

    void release(String id) {
        lock.lock();
        try {
            if (resources.remove(id) != null) {
                changes.put(id, new WatchdogCommand.Release(id));
                changed.signalAll();
            }
        } finally {
            lock.unlock();
        }
    }

    /**
     * Closes the outbox. Commands that are already queued are still sent.
     *
     * @param stopAll whether the watchdog must stop all resources before it exits
     */
    void close(boolean stopAll) {
        lock.lock();
        try {
            closed = true;
            stopsAll |= stopAll;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    boolean isClosed() {
        lock.lock();
        try {
            return closed;
        } finally {
            lock.unlock();
        }
    }

    /** Sleeps for the given time, or until the outbox is closed. */
    void pause(long ms) throws InterruptedException {
        lock.lock();
        try {
            long leftNs = TimeUnit.MILLISECONDS.toNanos(ms);
            while (!closed && leftNs > 0) {
                leftNs = changed.awaitNanos(leftNs);
            }
        } finally {
            lock.unlock();
        }
    }

    /** Queues the full state for a restarted watchdog. */
    void resendAll() {
        lock.lock();
        try {
            sent.forEach(batch -> waiting.addAll(batch.waiting));
            sent.clear();
            changes.clear();
            resources
                    .values()
                    .forEach(
                            resource ->
                                    changes.put(
                                            resource.id(), new WatchdogCommand.Register(resource)));
            leaseChanged = lease != null;
            settingsChanged = false;
        } finally {
            lock.unlock();
        }
    }

    /** Returns the commands that a new watchdog must receive before any lease or resource. */
    List<WatchdogCommand> initialCommands() {
        return List.of(new WatchdogCommand.Configure(settings()));
    }

    /**
     * Waits up to the given time for pending commands.
     *
     * @return one batch that ends with a mark, or an empty list if nothing is pending
     */
    List<WatchdogCommand> take(long ms) throws InterruptedException {
        lock.lock();
        try {
            long leftNs = TimeUnit.MILLISECONDS.toNanos(ms);
            while (!closed
                    && changes.isEmpty()
                    && !leaseChanged
                    && !settingsChanged
                    && leftNs > 0) {
                leftNs = changed.awaitNanos(leftNs);
            }
            List<WatchdogCommand> commands = new ArrayList<>();
            if (settingsChanged) {
                commands.add(new WatchdogCommand.Configure(settings));
                settingsChanged = false;
            }
            if (leaseChanged && lease != null) {
                commands.add(lease);
                leaseChanged = false;
            }
            commands.addAll(changes.values());
            changes.clear();
            if (stopsAll) {
                commands.add(new WatchdogCommand.StopAll());
                stopsAll = false;
            }
            if (!commands.isEmpty()) {
                marks++;
                commands.add(new WatchdogCommand.Mark(marks));
                sent.add(new Sent(marks, waiting));
                waiting = new ArrayList<>();
            }
            return commands;
        } finally {
            lock.unlock();
        }
    }

    /** Returns the mark of the oldest unacknowledged batch, or 0 if there is none. */
    long oldestUnacknowledged() {
        lock.lock();
        try {
            Sent oldest = sent.peek();
            return oldest == null ? 0 : oldest.mark;
        } finally {
            lock.unlock();
        }
    }

    /** Records that the watchdog has processed all commands up to a mark. */
    void acknowledge(long mark) {
        List<CompletableFuture<Void>> acknowledged = new ArrayList<>();
        lock.lock();
        try {
            while (!sent.isEmpty() && sent.element().mark <= mark) {
                acknowledged.addAll(sent.remove().waiting);
            }
        } finally {
            lock.unlock();
        }
        acknowledged.forEach(one -> one.complete(null));
    }

    /** Cancels the pending futures, because nothing more will be delivered. */
    void abandon() {
        List<CompletableFuture<Void>> lost = new ArrayList<>();
        lock.lock();
        try {
            sent.forEach(batch -> lost.addAll(batch.waiting));
            lost.addAll(waiting);
            sent.clear();
        } finally {
            lock.unlock();
        }
        lost.forEach(one -> one.cancel(false));
    }
}
