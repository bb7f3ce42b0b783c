package io.aplomb.host.time;

import io.aplomb.base.Clock;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * A thread that repeats a task, with a pause between two rounds that {@link #wake} cuts short. It
 * uses no processor time during a pause. Thread-safe, except that the options must be set before
 * {@link #start}.
 *
 * <p>Only {@link #stop} ends the loop. An {@link IOException} is an outage, and anything unchecked
 * is a defect, which is also recorded in {@link InternalErrors}. Either is logged once, and is the
 * loop's {@link #problem} until a round succeeds.
 */
public final class Loop {

    /** The pause of a loop that has nothing to do until it is woken. */
    public static final long UNTIL_WOKEN = Long.MAX_VALUE;

    private static final Logger LOG = LoggerFactory.getLogger(Loop.class);

    /** A task that fails at once must not occupy a processor. */
    private static final long MIN_RETRY_MS = 50;

    /** Nothing may wake a loop whose round has failed, so it does not take a long pause. */
    private static final long MAX_RETRY_MS = 1_000;

    private final String name;
    private final Task task;
    private final LongSupplier pauseMs;
    private final Semaphore wakeUps = new Semaphore(0);
    private Clock clock = SystemClock.INSTANCE;
    private Thread.Builder builder = Thread.ofVirtual();
    private Level outageLevel = Level.WARN;
    private long minRetryMs = MIN_RETRY_MS;
    private long maxRetryMs = MAX_RETRY_MS;
    private long firstPauseMs;
    private volatile @Nullable Thread thread;
    private volatile boolean stopped;
    private volatile boolean polling;
    private volatile String problem = "";

    /** One round of the work, which may block. */
    public interface Task {
        /** Performs the round. */
        void run() throws IOException, InterruptedException;
    }

    /**
     * Creates a loop for a virtual thread, without starting it.
     *
     * @param name identifies the loop in thread dumps, in the log and in {@code aplomb status}
     * @param pauseMs is asked after each round for the time until the next, or {@link
     *     #UNTIL_WOKEN}; see {@link Pauses}
     */
    public Loop(String name, Task task, LongSupplier pauseMs) {
        this.name = name;
        this.task = task;
        this.pauseMs = pauseMs;
    }

    /** Uses a platform thread, for a task that can block in a system call or on a disk. */
    public Loop onPlatformThread() {
        builder = Thread.ofPlatform().daemon();
        return this;
    }

    /** Pauses before the first round. */
    public Loop startingAfter(Duration pause) {
        firstPauseMs = pause.toMillis();
        return this;
    }

    /** Sets the pause after a failure. The default is the usual pause, within 50 ms and 1 s. */
    public Loop retryingAfter(Duration pause) {
        minRetryMs = pause.toMillis();
        maxRetryMs = pause.toMillis();
        return this;
    }

    /** Logs outages only for debugging, because they are normal or are reported elsewhere. */
    public Loop expectingOutages() {
        outageLevel = Level.DEBUG;
        return this;
    }

    /** Sets the clock that dates the defects. */
    Loop withClock(Clock other) {
        clock = other;
        return this;
    }

    /** Starts the thread, unless it has been started or the loop has been stopped. */
    public synchronized void start() {
        if (thread == null && !stopped) {
            thread = builder.name(name).start(this::repeat);
        }
    }

    /**
     * Ends the current pause, or omits the next one if a round is running. Several calls have the
     * effect of one. Does not block.
     */
    public void wake() {
        wakeUps.release();
    }

    /**
     * Like {@link #wake}, but ends only a pause {@link #UNTIL_WOKEN}. It suits a loop that polls
     * while there is something to watch. Call it after the change that the function of the pause
     * reads.
     */
    public void resume() {
        if (!polling) {
            wake();
        }
    }

    /**
     * Ends the loop and interrupts its task, without waiting. On a virtual thread, this also closes
     * a socket on which the task waits. The task itself may call it.
     */
    public synchronized void stop() {
        stopped = true;
        wake(); // the task may clear the interrupt
        if (thread != null) {
            thread.interrupt();
        }
    }

    /** Ends the loop like {@link #stop()}, and returns whether its thread has ended in time. */
    public boolean stop(Duration limit) throws InterruptedException {
        stop();
        Thread running = thread;
        return running == null || running.join(limit);
    }

    /** Returns whether {@link #stop} has been called. */
    public boolean isStopped() {
        return stopped;
    }

    /** Returns why the last round failed, or an empty string. */
    public String problem() {
        return problem;
    }

    private void repeat() {
        for (pause(firstPauseMs); !stopped; pause(nextPauseMs())) {
            try {
                task.run();
                problem = "";
            } catch (InterruptedException _) {
                LOG.debug("{} was interrupted", name);
            } catch (IOException outage) {
                report(outage);
            } catch (RuntimeException | Error defect) {
                reportDefect(defect);
            }
        }
    }

    private long nextPauseMs() {
        try {
            polling = false; // a change from here on may be too late for this pause
            long usualMs = stopped ? 0 : pauseMs.getAsLong();
            polling = usualMs != UNTIL_WOKEN;
            return problem.isEmpty()
                    ? Pauses.alignedMs(usualMs, SystemClock.INSTANCE.wallMs())
                    : Math.clamp(usualMs, minRetryMs, maxRetryMs);
        } catch (RuntimeException defect) {
            reportDefect(defect);
            return maxRetryMs;
        }
    }

    private void pause(long durationMs) {
        try {
            wakeUps.tryAcquire(durationMs, TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            LOG.debug("{} was interrupted", name);
        }
        wakeUps.drainPermits();
    }

    private void report(IOException outage) {
        String text = Objects.requireNonNullElse(outage.getMessage(), outage.toString());
        if (problem.isEmpty() && !stopped) {
            LOG.atLevel(outageLevel).log("{}: {}", name, text);
        }
        problem = text;
    }

    private void reportDefect(Throwable defect) {
        problem = defect.toString();
        if (!stopped) {
            InternalErrors.record(name, defect, clock.wallMs());
        }
    }
}
