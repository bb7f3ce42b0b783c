package io.aplomb.base.time;

/** Conversion factors between units of time, for use in arithmetic and constant expressions. */
public final class TimeUnits {

    /** Nanoseconds per millisecond. */
    public static final long NS_PER_MS = 1_000_000;

    private TimeUnits() {}
}
