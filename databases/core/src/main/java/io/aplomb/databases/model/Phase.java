package io.aplomb.databases.model;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The step that a replica set has reached. Only {@link Serving} has a route for writes. Immutable.
 *
 * <pre>
 * Initializing --&gt; Promoting --&gt; Serving &lt;--&gt; SwitchingOver
 *                    ^   |         |              |
 *          new epoch |   v         v              v
 *                    '--------- Electing ---------'
 * </pre>
 *
 * <p>A set that has a copy at another site also has these phases:
 *
 * <pre>
 * any --the site gives up the ticket--&gt; Suspended --it has the ticket again--&gt; Electing
 * any --the other site has a primary--&gt; Standby --this site gets the ticket--&gt; Promoting
 * </pre>
 */
public sealed interface Phase {
    /** The first primary is being prepared. */
    record Initializing() implements Phase {}

    /** The primary of a new epoch is being promoted, and the replicas are attaching to it. */
    record Promoting() implements Phase {}

    /** The primary accepts writes. */
    record Serving() implements Phase {}

    /**
     * The primary lets its transactions finish, and then stops accepting writes.
     *
     * @param target empty if the set is to be {@link Suspended}; the primary itself in an upgrade
     * @param drainMs the time that open transactions have
     * @param cut whether those that remain are rolled back; otherwise the switchover is cancelled
     */
    record SwitchingOver(String target, long drainMs, boolean cut) implements Phase {}

    /**
     * The replicas detach from the former primary and report their positions.
     *
     * @param preferred the node that wins if it is safe to promote; empty for none
     * @param frozen the reported positions. The former primary has one after a switchover only
     * @param restartable whether the former primary's server has exited and could be started again
     */
    record Electing(
            Cause cause,
            String reason,
            String preferred,
            Map<String, Position> frozen,
            boolean restartable)
            implements Phase {
        /** Copies the map. */
        public Electing {
            frozen = Collections.unmodifiableMap(new TreeMap<>(frozen));
        }

        /** Returns a copy with one more position. */
        public Electing withFrozen(String node, Position position) {
            Map<String, Position> all = new TreeMap<>(frozen);
            all.put(node, position);
            return new Electing(cause, reason, preferred, all, restartable);
        }
    }

    /**
     * No server may accept writes, because the site does not hold the ticket.
     *
     * @param end the end of the primary's log, if it has ended its writes in order
     */
    record Suspended(Optional<Position> end) implements Phase {}

    /**
     * The primary is a server of the other site, and every member is its asynchronous replica.
     *
     * @param primaryEpoch the epoch of the primary, in the other site's set
     */
    record Standby(long primaryEpoch) implements Phase {}

    /** The origin of an election. */
    enum Cause {
        /** The primary has failed or left. */
        FAILURE,
        /** The primary has handed over its role. */
        SWITCHOVER,
        /** An administrator has asked for a failover that loses nothing, without delay. */
        MANUAL,
        /** An administrator has accepted that acknowledged writes may be lost. */
        FORCED
    }
}
