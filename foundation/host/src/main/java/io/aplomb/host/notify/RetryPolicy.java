package io.aplomb.host.notify;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Limit and timing of the retries of a delivery. Permanent failures are never retried. Immutable.
 *
 * @param retries the maximum number of attempts after the first
 * @param delays the delay before each retry; the last one applies to all further retries
 */
public record RetryPolicy(int retries, List<Duration> delays) {

    /** Three retries, after 1, 5 and 30 seconds. */
    public static final RetryPolicy DEFAULT =
            of(List.of(Duration.ofSeconds(1), Duration.ofSeconds(5), Duration.ofSeconds(30)));

    /**
     * The time for which an alert is repeated. It outlasts greylisting and a short loss of the
     * uplink.
     */
    private static final Duration PERSISTENCE = Duration.ofHours(1);

    private static final Duration LAST_DELAY = Duration.ofMinutes(1);

    /** One delivery attempt. */
    @FunctionalInterface
    public interface Attempt {
        /** Blocks until the delivery succeeds or fails. */
        void run() throws UndeliveredException, InterruptedException;
    }

    /** The wait between two attempts. */
    @FunctionalInterface
    public interface Backoff {
        /**
         * Waits for at most the delay. Returns true to retry, or false to abandon the delivery.
         *
         * @param failure the failure of the previous attempt
         */
        boolean await(UndeliveredException failure, Duration delay) throws InterruptedException;
    }

    /** Copies the list. */
    public RetryPolicy {
        delays = List.copyOf(delays);
    }

    /** Returns a policy with one retry for each delay. */
    public static RetryPolicy of(List<Duration> delays) {
        return new RetryPolicy(delays.size(), delays);
    }

    /** Returns this policy with further retries, a minute apart, until an event is an hour old. */
    public RetryPolicy untilAnHourAfter(Duration age) {
        long more =
                Math.clamp(
                        PERSISTENCE.minus(age).dividedBy(LAST_DELAY),
                        0,
                        PERSISTENCE.dividedBy(LAST_DELAY));
        List<Duration> all = new ArrayList<>(delays);
        all.add(LAST_DELAY);
        return new RetryPolicy(retries + (int) more, all);
    }

    /**
     * Runs a delivery on the calling thread. Returns true if it succeeded, or false if the backoff
     * abandoned it.
     *
     * @throws UndeliveredException if a failure is permanent or no retry is left
     */
    public boolean run(Attempt attempt, Backoff backoff)
            throws UndeliveredException, InterruptedException {
        for (int retried = 0; ; retried++) {
            try {
                attempt.run();
                return true;
            } catch (UndeliveredException failure) {
                if (failure.isPermanent() || retried >= retries) {
                    throw failure;
                }
                if (!backoff.await(failure, delays.get(Math.min(retried, delays.size() - 1)))) {
                    return false;
                }
            }
        }
    }
}
