package io.aplomb.api.event;

import org.jspecify.annotations.Nullable;

/** The type of a timeline event. */
public enum EventKind {
    /** A lab or a test injected a fault or made a change at this instant. */
    ACT(Phase.CAUSE, Significance.TROUBLE),
    /** A lab or a test undid a fault at this instant, for example by starting a machine. */
    REPAIR(Phase.CAUSE, Significance.SIGN),
    /** An operator announced an upcoming action. */
    NOTE(Phase.CAUSE, Significance.TROUBLE),
    /** An Aplomb process is ready. */
    PROCESS_STARTED(null, Significance.ORDINARY),
    /** An Aplomb process is shutting down on request. */
    PROCESS_STOPPED(Phase.CAUSE, Significance.SIGN),

    /** A probe started polling its target. */
    PROBE_STARTED(null, Significance.ORDINARY),
    /** A probe stopped polling. */
    PROBE_STOPPED(null, Significance.ORDINARY),
    /** A probe no longer gets successful responses. The subject is its target. */
    ANSWERS_STOPPED(Phase.CAUSE, Significance.TROUBLE),
    /** A probe gets successful responses again. */
    ANSWERS_BACK(Phase.ANSWER, Significance.ORDINARY),

    /** A health check failed on a server that is still considered up. */
    SERVER_FAILING(Phase.CAUSE, Significance.SIGN),
    /** A server was marked down because its health checks failed. */
    SERVER_DOWN(Phase.DETECTION, Significance.TROUBLE),
    /** An operator or an agent check took a server out of rotation. */
    SERVER_SET_ASIDE(Phase.CAUSE, Significance.SIGN),
    /** A server was marked up. */
    SERVER_UP(null, Significance.ORDINARY),
    /** A backend has no available server. */
    NO_SERVER(Phase.DETECTION, Significance.TROUBLE),
    /** A backend has an available server again. */
    SERVERS_BACK(Phase.TAKEOVER, Significance.ORDINARY),
    /** Requests to a backend were retried, redispatched or queued; none failed. */
    REQUESTS_SAVED(null, Significance.SIGN),
    /** Requests to a backend failed. */
    REQUESTS_LOST(null, Significance.SIGN),

    /** A monitored service is down. */
    SERVICE_DOWN(Phase.DETECTION, Significance.TROUBLE),
    /** A monitored service is up again. */
    SERVICE_BACK(null, Significance.ORDINARY),

    /** The VRRP master was silent for too long. The subject is the virtual router. */
    MASTER_LOST(Phase.DETECTION, Significance.TROUBLE),
    /** The VRRP master resigned, because it was stopped or killed. */
    MASTER_RESIGNED(Phase.CAUSE, Significance.MOVE),
    /** A machine preempted a master of lower priority. */
    MASTER_OUTRANKED(Phase.CAUSE, Significance.MOVE),
    /** A machine now holds the virtual IPs. */
    ADDRESS_HELD(Phase.ADDRESS, Significance.ORDINARY),
    /** A machine released the virtual IPs, to another machine or on shutdown. */
    ADDRESS_GIVEN_UP(null, Significance.ORDINARY),
    /**
     * A machine must release the virtual IPs because a link, check or other tracked object failed.
     */
    ROUTER_FAULT(Phase.CAUSE, Significance.TROUBLE),
    /** The same fault on a machine that did not hold the virtual IPs; it cannot take over. */
    ROUTER_UNFIT(null, Significance.ORDINARY),

    /** A node receives no heartbeats from a peer. */
    PEER_LOST(Phase.DETECTION, Significance.TROUBLE),
    /** One of several links between two nodes is down. */
    LINK_LOST(Phase.DETECTION, Significance.SIGN),
    /** A link between two nodes is up again. */
    LINK_BACK(null, Significance.ORDINARY),
    /** The cluster agreed to suspect a node, which receives no further lease grants. */
    NODE_SUSPECT(Phase.DECISION, Significance.SIGN),
    /** The cluster agreed that a node is lost. */
    NODE_LOST(Phase.DECISION, Significance.TROUBLE),
    /** A node left gracefully. */
    NODE_LEFT(Phase.CAUSE, Significance.MOVE),
    /** A node is online. */
    NODE_UP(null, Significance.ORDINARY),
    /** The leader changed. */
    LEADER(Phase.DECISION, Significance.ORDINARY),
    /** A node's lease expired because no majority responds; it may no longer run resources. */
    LEASE_LAPSED(Phase.DETECTION, Significance.TROUBLE),
    /** The watchdog stopped the resources of a node that had no lease. */
    GUARD_STOPPED(Phase.FENCING, Significance.TROUBLE),
    /** A node was fenced. */
    FENCED(Phase.FENCING, Significance.TROUBLE),
    /** A node could not be fenced. */
    FENCING_FAILED(Phase.FENCING, Significance.TROUBLE),
    /** The leader scheduled operations. */
    DECISION(Phase.DECISION, Significance.ORDINARY),
    /** A two-node cluster is down to one node, or has no majority. */
    DEGRADED(Phase.DECISION, Significance.SIGN),
    /** A resource is being started, promoted, demoted or stopped. */
    OPERATION_BEGUN(null, Significance.ORDINARY),
    /** A resource operation completed. */
    OPERATION_DONE(Phase.TAKEOVER, Significance.ORDINARY),
    /** A resource is in the wrong state, or an operation on it failed. */
    RESOURCE_FAILED(Phase.DETECTION, Significance.TROUBLE),
    /** A database has lost its primary. The subject is the replica set. */
    PRIMARY_LOST(Phase.DETECTION, Significance.TROUBLE),
    /** The primary of a database has begun to hand over its role. */
    SWITCHOVER_STARTED(Phase.CAUSE, Significance.MOVE),
    /** The next primary of a database was chosen. */
    PRIMARY_ELECTED(Phase.DECISION, Significance.ORDINARY),
    /** A database accepts writes again. */
    PRIMARY_SERVING(Phase.TAKEOVER, Significance.ORDINARY),
    /** A brick does not serve. The subject is the volume. */
    BRICK_DOWN(Phase.DETECTION, Significance.TROUBLE),
    /** A brick serves again. */
    BRICK_UP(null, Significance.ORDINARY),
    /** Files of a volume are in split brain, or their healing makes no progress. */
    HEAL_BLOCKED(Phase.DETECTION, Significance.TROUBLE),
    /** No file of a volume is in that condition any more. */
    HEAL_UNBLOCKED(null, Significance.ORDINARY),
    /** One copy of a DRBD volume lacks writes. The subject is the volume. */
    COPY_OUTDATED(Phase.DETECTION, Significance.TROUBLE),
    /** Both copies are equal again. */
    COPY_CURRENT(null, Significance.ORDINARY),
    /** An administrator has chosen one of the copies. */
    COPY_FORCED(Phase.TAKEOVER, Significance.MOVE),
    /** The configuration or the membership was changed. */
    CONFIGURATION(Phase.CAUSE, Significance.SIGN),

    /** A mirror is held, or its lag exceeds the limit. The subject is the mirror. */
    MIRROR_BEHIND(Phase.DETECTION, Significance.TROUBLE),
    /** A mirror copies again. */
    MIRROR_RESUMED(null, Significance.ORDINARY),
    /** The ends of a mirror have changed places. */
    MIRROR_REVERSED(Phase.TAKEOVER, Significance.MOVE),
    /** A site begins to hand over to the other. The subject is the site. */
    SITE_SWITCHOVER(Phase.DETECTION, Significance.MOVE),
    /** A site has stopped writing, because it has lost its lease or the ticket. */
    SITE_STOPPED(Phase.DETECTION, Significance.TROUBLE),
    /** A site has received the ticket. */
    SITE_GRANTED(Phase.TAKEOVER, Significance.MOVE),
    /** A site serves, and clients are sent to it. */
    SITE_ACTIVE(Phase.TAKEOVER, Significance.ORDINARY),
    /** A backup has failed or is overdue, or a log is not archived. The subject is the job. */
    BACKUP_FAILING(null, Significance.ORDINARY),
    /** A job works again. */
    BACKUP_RESUMED(null, Significance.ORDINARY),
    /** A backup was restored. */
    BACKUP_RESTORED(Phase.CAUSE, Significance.SIGN),
    /** Events were dropped because the disk was full or too slow. */
    EVENTS_LOST(null, Significance.ORDINARY);

    /** The significance of an event for incident detection. */
    public enum Significance {
        /** Joins an ongoing incident but never starts one. */
        ORDINARY,
        /** May be the first event of an incident, but is not an incident by itself. */
        SIGN,
        /** A service moved to another machine, possibly on request. */
        MOVE,
        /** A failure. */
        TROUBLE
    }

    private final @Nullable Phase phase;
    private final Significance significance;

    EventKind(@Nullable Phase phase, Significance significance) {
        this.phase = phase;
        this.significance = significance;
    }

    /** Returns the failover phase that this event marks, or null if it marks none. */
    public @Nullable Phase phase() {
        return phase;
    }

    public Significance significance() {
        return significance;
    }

    /** Returns the kind of event whose condition this one ends for the same subject, or null. */
    public @Nullable EventKind ends() {
        return switch (this) {
            case ANSWERS_BACK -> ANSWERS_STOPPED;
            case SERVERS_BACK -> NO_SERVER;
            case SERVICE_BACK -> SERVICE_DOWN;
            case MIRROR_RESUMED -> MIRROR_BEHIND;
            case SERVER_DOWN, SERVER_UP -> SERVER_FAILING;
            case NODE_LOST -> NODE_SUSPECT;
            case OPERATION_DONE, RESOURCE_FAILED -> OPERATION_BEGUN;
            default -> null;
        };
    }

    /** Returns the kind of loss from which this event marks the subject's recovery, or null. */
    public @Nullable EventKind recoversFrom() {
        return switch (this) {
            case SERVER_UP -> SERVER_DOWN;
            case NODE_UP -> NODE_LOST;
            case COPY_CURRENT -> COPY_OUTDATED;
            case BRICK_UP -> BRICK_DOWN;
            case HEAL_UNBLOCKED -> HEAL_BLOCKED;
            default -> null;
        };
    }

    /** Returns whether the event results from an intentional change. */
    public boolean isIntentional() {
        return switch (this) {
            case PROCESS_STOPPED,
                    SERVER_SET_ASIDE,
                    MASTER_OUTRANKED,
                    NODE_LEFT,
                    SWITCHOVER_STARTED,
                    CONFIGURATION ->
                    true;
            default -> false;
        };
    }

    /** Returns whether the event was reported by the operator or test that causes the incident. */
    public boolean isAnnounced() {
        return this == ACT || this == NOTE;
    }

    /** Returns whether the event only carries counts; such events do not extend an incident. */
    public boolean isCount() {
        return this == REQUESTS_SAVED || this == REQUESTS_LOST || this == EVENTS_LOST;
    }
}
