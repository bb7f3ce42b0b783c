package io.aplomb.cluster.fence;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One action on one device, including its retries. */
final class FenceJob {

    /** Delay before a retry, because the device may be busy. */
    static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(1);

    /** No retry is made if less than this fraction of the timeout remains. */
    private static final double LEFT_FOR_RETRY = 0.3;

    static final long NO_RUN = -1;

    final FenceDevice device;
    final String action;
    final @Nullable String target;
    final long timeoutMs;
    final Consumer<FenceAnswer> then;

    /** The earliest time for the next attempt. */
    long notBeforeNs;

    long run = NO_RUN;
    int tries;
    private long firstStartNs;

    /** Creates a job. @param then receives the result of the final attempt */
    FenceJob(
            FenceDevice device,
            String action,
            @Nullable String target,
            long timeoutMs,
            long notBeforeNs,
            Consumer<FenceAnswer> then) {
        this.device = device;
        this.action = action;
        this.target = target;
        this.timeoutMs = timeoutMs;
        this.notBeforeNs = notBeforeNs;
        this.then = then;
    }

    boolean isRunning() {
        return run != NO_RUN;
    }

    /** Returns whether this action powers a node off and therefore takes priority. */
    boolean isUrgent() {
        return action.equals("off") || action.equals("reboot");
    }

    /** Starts an attempt and returns its timeout in milliseconds. */
    long begin(long number, long nowNs) {
        if (tries == 0) {
            firstStartNs = nowNs;
        }
        tries++;
        run = number;
        return leftMs(nowNs);
    }

    /** Records the result of an attempt and returns whether it is final. If not, schedules a retry. */
    boolean isLast(FenceAnswer answer, long nowNs) {
        run = NO_RUN;
        boolean off = action.equals("status") && answer.status() == 2;
        boolean last =
                answer.succeeded()
                        || off
                        || answer.timedOut()
                        || tries >= device.tries(action)
                        || leftMs(nowNs + PAUSE_NS) < timeoutMs * LEFT_FOR_RETRY;
        if (!last) {
            notBeforeNs = nowNs + PAUSE_NS;
        }
        return last;
    }

    private long leftMs(long nowNs) {
        return timeoutMs - TimeUnit.NANOSECONDS.toMillis(nowNs - firstStartNs);
    }
}
