package io.aplomb.cluster.controller;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;

/**
 * The current time on both clocks of a machine.
 *
 * @param monotonicNs for measuring durations
 * @param wallMs for display and for rules, in milliseconds since the epoch
 * @param zone the machine's time zone
 */
public record Now(long monotonicNs, long wallMs, ZoneId zone) {
    OffsetDateTime time() {
        return OffsetDateTime.ofInstant(Instant.ofEpochMilli(wallMs), zone);
    }
}
