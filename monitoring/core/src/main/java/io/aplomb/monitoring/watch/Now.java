package io.aplomb.monitoring.watch;

import java.time.ZonedDateTime;

/**
 * A moment.
 *
 * @param tickMs by a clock that never jumps: for what is to happen when
 * @param wall for people and periods
 */
public record Now(long tickMs, ZonedDateTime wall) {

    /** Milliseconds since 1970. */
    public long ms() {
        return wall.toInstant().toEpochMilli();
    }
}
