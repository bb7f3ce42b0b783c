package io.aplomb.cluster.fence;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One action on one device, including its retries. */
final class FenceJob {

    /** Delay before a retry, because the device may be busy. */
    static final long RETRY_DELAY_NS = TimeUnit.SECONDS.toNanos(1);

    /** No retry is made if less than this fraction of the timeout remains. */
    private static final double MIN_REMAINING_FRACTION = 0.3;

    static final long NO_RUN = -1;

    final FenceDevice device;
    final String action;
    final @Nullable String target;
    final long timeoutMs;
    final Consumer<FenceAgentResult> callback;

    /** The earliest time for the next attempt. */
    long notBeforeNs;

    long run = NO_RUN;
    int attempts;
    private long firstStartNs;

    /**
     * Creates a job.
     *
     * @param callback receives the result of the final attempt
     */
    FenceJob(
            FenceDevice device,
            String action,
            @Nullable String target,
            long timeoutMs,
            long notBeforeNs,
            Consumer<FenceAgentResult> callback) {
        this.device = device;
        this.action = action;
        this.target = target;
        this.timeoutMs = timeoutMs;
        this.notBeforeNs = notBeforeNs;
        this.callback = callback;
    }

    boolean isRunning() {
        return run != NO_RUN;
    }

    /** Returns whether this action powers a node off and therefore takes priority. */
    boolean isUrgent() {
        return action.equals("off") || action.equals("reboot");
    }

    /** Starts an attempt and returns its timeout in milliseconds. */
    long startAttempt(long number, long nowNs) {
        if (attempts == 0) {
            firstStartNs = nowNs;
        }
        attempts++;
        run = number;
        return remainingMs(nowNs);
    }

    /**
     * Records the result of an attempt and returns whether it is final. If not, schedules a retry.
     */
    boolean finishAttempt(FenceAgentResult result, long nowNs) {
        run = NO_RUN;
        boolean off = action.equals("status") && result.status() == 2;
        boolean last =
                result.succeeded()
                        || off
                        || result.timedOut()
                        || attempts >= device.maxAttempts(action)
                        || remainingMs(nowNs + RETRY_DELAY_NS) < timeoutMs * MIN_REMAINING_FRACTION;
        if (!last) {
            notBeforeNs = nowNs + RETRY_DELAY_NS;
        }
        return last;
    }

    private long remainingMs(long nowNs) {
        return timeoutMs - TimeUnit.NANOSECONDS.toMillis(nowNs - firstStartNs);
    }
}
