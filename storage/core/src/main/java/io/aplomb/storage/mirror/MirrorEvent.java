package io.aplomb.storage.mirror;

import java.util.Locale;

/**
 * An entry in the history of a mirror. Immutable.
 *
 * @param number counts the entries, from 1
 * @param timeMs milliseconds since 1970, on the clock of the node that committed it
 */
public record MirrorEvent(long number, long timeMs, Kind kind, String text) {

    /** What happened. */
    public enum Kind {
        CREATED,
        REJOINED,
        DIVERGED,
        HELD,
        RESUMED,
        LAGGING,
        CAUGHT_UP,
        REPAIRED,
        SWITCHOVER_STARTED,
        SWITCHOVER_CANCELLED,
        SWITCHOVER,
        FAILOVER,
        /** A kind that a later release has added. */
        UNKNOWN;

        /** Returns the name that alerts and the history show. */
        public String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        /** Returns whether an alert is sent. */
        public boolean isAlert() {
            return this != CREATED && this != REJOINED && this != SWITCHOVER_STARTED;
        }
    }
}
