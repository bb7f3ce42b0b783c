package io.aplomb.monitoring.watch;

/** Measured availability state of a service. */
public enum AvailabilityState {
    /** The service was available. */
    UP,
    /** The service was unavailable. */
    DOWN,
    /** Planned maintenance, which does not count towards availability. */
    PLANNED,
    /** The service was not checked. */
    UNKNOWN
}
