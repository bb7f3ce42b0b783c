package io.aplomb.databases.node;

import io.aplomb.databases.failover.Observation;

/**
 * The live state of one node's server, which is too changeable to be committed. Immutable.
 *
 * @param position the end of its log in the engine's notation; empty if unknown
 * @param lagMs the age of a replica's last heartbeat row; 0 for a primary, -1 if unknown
 * @param progress a description of the long work that is in progress, or empty
 */
public record ServerStatus(Role role, String position, long lagMs, String progress) {
    /** The role that the server itself reports. */
    public enum Role {
        STOPPED,
        UNAVAILABLE,
        PRIMARY,
        REPLICA
    }

    static ServerStatus of(Observation observation, String progress) {
        return switch (observation) {
            case Observation.Stopped _ -> new ServerStatus(Role.STOPPED, "", -1, progress);
            case Observation.Unavailable _ -> new ServerStatus(Role.UNAVAILABLE, "", -1, progress);
            case Observation.Primary it ->
                    new ServerStatus(Role.PRIMARY, it.position().text(), 0, progress);
            case Observation.Replica it ->
                    new ServerStatus(Role.REPLICA, it.received().text(), it.lagMs(), progress);
        };
    }
}
