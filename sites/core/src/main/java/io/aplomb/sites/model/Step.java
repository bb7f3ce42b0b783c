package io.aplomb.sites.model;

import java.util.Locale;

/**
 * The step that a site has reached.
 *
 * <pre>
 * holder:   ACTIVATING --&gt; STARTING --&gt; ACTIVE --switchover--&gt; STOPPING --&gt; FREEZING
 *            ^  ^  ^                                               |            |  |
 *            |  |  '-----------------------------timeout-----------'------------'  |
 *            |  '--an answer-- SUSPENDED &lt;--no lease or a boot, in any step above  |
 *            |                                                                     |
 *            | a later ticket of this site            a later ticket of the other site
 *            |                                                                     v
 * other:    REQUESTING &lt;-- CLAIMING &lt;--silence or a command-- STANDBY &lt;--&gt; DRAINED
 * </pre>
 */
public enum Step {
    /** The databases and the directories become writable. */
    ACTIVATING,
    /** The application starts, and then the entry point moves. */
    STARTING,
    /** The site serves. */
    ACTIVE,
    /** The application stops. */
    STOPPING,
    /** The databases and the directories end their writes, and the other site receives the rest. */
    FREEZING,
    /**
     * The site has the ticket but writes nothing, because its lease has expired, or because it has
     * been down and the other site has not answered since.
     */
    SUSPENDED,
    /** The site receives the other's data, and renews the other's lease. */
    STANDBY,
    /** The site has everything that the other wrote before it froze. */
    DRAINED,
    /** The site no longer renews the other's lease, and waits for its end. */
    CLAIMING,
    /** The site has asked the arbitrator for the ticket, and must learn the answer. */
    REQUESTING;

    /** Returns whether the site has the ticket in this step. */
    public boolean holdsTicket() {
        return compareTo(SUSPENDED) <= 0;
    }

    /** Returns whether a database may still accept writes in this step. */
    public boolean mayWrite() {
        return compareTo(FREEZING) <= 0;
    }

    /** Returns whether the site is giving the ticket to the other in this step. */
    public boolean isHandingOver() {
        return this == STOPPING || this == FREEZING;
    }

    /** Returns whether the application runs in this step. */
    public boolean runsApplication() {
        return this == STARTING || this == ACTIVE;
    }

    /**
     * Returns whether the step is part of a planned move or of a takeover, during which clients
     * wait.
     */
    public boolean isMoving() {
        return this == DRAINED || (mayWrite() && this != ACTIVE);
    }

    /** Returns the name that status output shows. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
