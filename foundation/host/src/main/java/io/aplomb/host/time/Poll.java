package io.aplomb.host.time;

import java.io.IOException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;

/** The pauses and the deadline of a wait for a condition that sends no event. Not thread-safe. */
public final class Poll {

    /** The limit of a wait that ends by an interrupt, such as the timeout of an agent's action. */
    public static final Duration UNTIL_INTERRUPTED = ChronoUnit.FOREVER.getDuration();

    private static final long MIN_PAUSE_MS = 4;
    private static final long MAX_PAUSE_MS = 200;

    /** A pause is the elapsed time divided by this number. */
    private static final int PAUSE_DIVISOR = 20;

    private final long startNs = System.nanoTime();
    private final Duration limit;
    private final long minPauseMs;
    private final long maxPauseMs;
    private long progressNs = startNs;
    private String lastPosition = "";

    /**
     * Starts a wait that may last for the limit. The pauses grow from 4 to 200 ms, because most
     * waits are short and part of a failover.
     */
    public Poll(Duration limit) {
        this(limit, MIN_PAUSE_MS, MAX_PAUSE_MS);
    }

    /** Starts a wait with equal pauses, for a condition that is expensive to test. */
    public Poll(Duration limit, long pauseMs) {
        this(limit, pauseMs, pauseMs);
    }

    /** Starts a wait whose pauses grow within a range. */
    public Poll(Duration limit, long minPauseMs, long maxPauseMs) {
        this.limit = limit;
        this.minPauseMs = minPauseMs;
        this.maxPauseMs = maxPauseMs;
    }

    /** A condition whose test may block or fail. */
    public interface Condition<E extends Exception> {
        /** Tests the condition. */
        boolean holds() throws E, InterruptedException;
    }

    /** Waits until a condition holds, and returns false if the deadline passes first. */
    public <E extends Exception> boolean until(Condition<E> condition)
            throws E, InterruptedException {
        while (!condition.holds()) {
            if (!pause()) {
                return false;
            }
        }
        return true;
    }

    /** A read that may fail for a while. */
    public interface Read<T> {
        /** Returns the value. */
        T get() throws IOException, InterruptedException;
    }

    /**
     * Repeats a read until it succeeds, and returns its value.
     *
     * @throws IOException its last failure, once the deadline has passed
     */
    public <T> T repeat(Read<T> read) throws IOException, InterruptedException {
        while (true) {
            try {
                return read.get();
            } catch (IOException failed) {
                if (!pause()) {
                    throw failed;
                }
            }
        }
    }

    /** Returns the time since the wait began. */
    public Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - startNs);
    }

    /** Takes the position of the awaited work. If it has changed, the limit counts from now. */
    public void progress(String position) {
        if (!position.equals(lastPosition)) {
            lastPosition = position;
            progressNs = System.nanoTime();
        }
    }

    /** Pauses, or returns false if the deadline has passed. */
    public boolean pause() throws InterruptedException {
        if (Duration.ofNanos(System.nanoTime() - progressNs).compareTo(limit) >= 0) {
            return false;
        }
        Thread.sleep(Math.clamp(elapsed().toMillis() / PAUSE_DIVISOR, minPauseMs, maxPauseMs));
        return true;
    }

    /** Pauses, or throws an exception with the message if the deadline has passed. */
    public void pauseOrFail(String message) throws IOException, InterruptedException {
        if (!pause()) {
            throw new IOException(message);
        }
    }
}
