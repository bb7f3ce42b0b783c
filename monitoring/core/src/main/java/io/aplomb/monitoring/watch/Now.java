package io.aplomb.monitoring.watch;

import java.time.ZonedDateTime;

/**
 * Current time on both clocks.
 *
 * @param tickMs monotonic time, for scheduling
 * @param wall wall-clock time, for display and time periods
 */
public record Now(long tickMs, ZonedDateTime wall) {

    /** Returns the wall-clock time in epoch milliseconds. */
    public long ms() {
        return wall.toInstant().toEpochMilli();
    }
}
