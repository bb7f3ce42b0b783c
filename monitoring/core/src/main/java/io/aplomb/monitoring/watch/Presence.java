package io.aplomb.monitoring.watch;

/** Whether a service was there for those who need it, as far as anybody measured. */
public enum Presence {
    /** It was. */
    UP,
    /** It was not. */
    DOWN,
    /** Somebody had said that it would not count: a maintenance. */
    PLANNED,
    /** Nobody asked. */
    UNKNOWN
}
