package io.aplomb.balancer.transport;

import org.jspecify.annotations.Nullable;

/**
 * Reusable timer managed by a {@link TimerWheel}. One instance serves all successive timeouts of a
 * connection. Confined to its wheel's event loop.
 */
public abstract class Deadline {

    static final long NEVER = Long.MAX_VALUE;

    /** The requested expiry time. The wheel slot may be earlier, but never later. */
    long dueMs = NEVER;

    /** The time at which the wheel next examines it; valid only while linked. */
    long scheduledMs;

    @Nullable Deadline previous;
    @Nullable Deadline next;
    int slot = -1;

    /**
     * Called on expiry. The deadline is disarmed and may be rearmed from this method.
     *
     * @param nowMs the loop's clock
     */
    protected abstract void expired(long nowMs);

    /**
     * Called if {@link #expired} has thrown an exception. A connection's deadline passes it to the
     * connection, which would otherwise stay open without a timeout.
     */
    protected void failed(Throwable bug) {
        PipelineErrors.reportBug("a timer has failed", bug);
    }

    /** Returns whether the deadline is armed. */
    public final boolean isArmed() {
        return dueMs != NEVER;
    }

    /** Returns the expiry time on the loop's clock, or {@link Long#MAX_VALUE} if not armed. */
    public final long dueMs() {
        return dueMs;
    }
}
