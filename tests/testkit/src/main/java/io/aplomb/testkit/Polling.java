package io.aplomb.testkit;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;

/** Polls, with a timeout, for conditions that provide no notification. */
public final class Polling {
    /** Generous even for a busy machine; only failures take this long. */
    public static final Duration LIMIT = Duration.ofMinutes(2);

    private static final int PAUSE_MS = 50;

    private Polling() {}

    /** A condition to wait for. */
    @FunctionalInterface
    public interface Probe {
        /** Returns whether the condition holds now. */
        boolean holds() throws Exception;
    }

    /**
     * Polls until the condition holds.
     *
     * @param explanation supplies diagnostics; called only on timeout
     * @throws AssertionError with the explanation, after two minutes
     */
    public static void await(String description, Probe probe, Supplier<String> explanation)
            throws Exception {
        await(description, PAUSE_MS, probe, explanation);
    }

    /** Like {@link #await(String, Probe, Supplier)}, with a custom polling interval. */
    public static void await(
            String description, int pauseMs, Probe probe, Supplier<String> explanation)
            throws Exception {
        await(description, LIMIT, pauseMs, probe, explanation);
    }

    /** Like {@link #await(String, int, Probe, Supplier)}, with a custom timeout. */
    public static void await(
            String description,
            Duration limit,
            int pauseMs,
            Probe probe,
            Supplier<String> explanation)
            throws Exception {
        long deadlineNs = System.nanoTime() + limit.toNanos();
        while (!probe.holds()) {
            if (System.nanoTime() > deadlineNs) {
                throw new AssertionError("never: " + description + "\n" + explanation.get());
            }
            pause(pauseMs);
        }
    }

    /**
     * Sleeps to let an activity continue for a while. Use {@code await} to wait for a condition.
     */
    public static void pause(long milliseconds) throws InterruptedException {
        // The latch is never counted down.
        new CountDownLatch(1).await(milliseconds, MILLISECONDS);
    }

    /** Waits for a thread to finish. */
    public static void join(Thread thread) {
        try {
            thread.join();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }
}
