package io.aplomb.sites.model;

import java.util.Locale;

/**
 * An entry in the history of a site. Immutable.
 *
 * @param number counts the entries, from 1
 * @param timeMs milliseconds since 1970, on the clock of the node that committed it
 */
public record SiteEvent(long number, long timeMs, Kind kind, String text) {

    /** The kind of event. */
    public enum Kind {
        CONFIGURED,
        SWITCHOVER_STARTED,
        SWITCHOVER_CANCELLED,
        /** The site has given the ticket to the other. */
        HANDED_OVER,
        /** The site has received the ticket. */
        GRANTED,
        /** The site serves. */
        ACTIVE,
        /** The site's lease has expired, or it has been down and the other does not answer. */
        SUSPENDED,
        /** The site has found that the other has taken the ticket. */
        SUPERSEDED,
        /** Both sites have accepted writes at the same time. */
        BOTH_WROTE,
        /** A site has saved data that the other lacks. */
        SET_ASIDE,
        /** An administrator has acknowledged that both sites have accepted writes. */
        ACKNOWLEDGED,
        UNREACHABLE,
        REACHABLE,
        LAGGING,
        CAUGHT_UP,
        /** A drill has ended. */
        DRILL,
        /** A kind that a later release has added. */
        UNKNOWN;

        /** Returns the name that alerts and the history show. */
        public String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        /** Returns whether an alert is sent. */
        public boolean isAlert() {
            return this != CONFIGURED
                    && this != SWITCHOVER_STARTED
                    && this != ACKNOWLEDGED
                    && this != DRILL;
        }
    }
}
