package io.aplomb.databases.failover;

import java.util.Map;

/**
 * The part of the cluster's state on which the transitions of a replica set depend. Immutable.
 *
 * @param sessions the session of each node that is online
 * @param paused whether the set is in maintenance, so that nothing may happen automatically
 * @param nowMs the time in milliseconds since the epoch, for the history
 * @param phaseAgeMs how long this node has seen the set in its current phase and epoch
 */
public record Facts(Map<String, Long> sessions, boolean paused, long nowMs, long phaseAgeMs) {
    /** Copies the map. */
    public Facts {
        sessions = Map.copyOf(sessions);
    }
}
