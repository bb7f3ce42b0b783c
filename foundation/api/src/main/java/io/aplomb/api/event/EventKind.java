package io.aplomb.api.event;

import org.jspecify.annotations.Nullable;

/** The type of a timeline event. */
public enum EventKind {
    /** A lab or a test injected a fault or made a change at this instant. */
    ACT(Phase.CAUSE, Weight.TROUBLE),
    /** An operator announced an upcoming action. */
    NOTE(Phase.CAUSE, Weight.TROUBLE),
    /** An Aplomb process is ready. */
    PROCESS_STARTED(null, Weight.ORDINARY),
    /** An Aplomb process is shutting down on request. */
    PROCESS_STOPPED(Phase.CAUSE, Weight.SIGN),

    /** A probe started polling its target. */
    PROBE_STARTED(null, Weight.ORDINARY),
    /** A probe stopped polling. */
    PROBE_STOPPED(null, Weight.ORDINARY),
    /** A probe no longer gets successful responses. The subject is its target. */
    ANSWERS_STOPPED(Phase.CAUSE, Weight.TROUBLE),
    /** A probe gets successful responses again. */
    ANSWERS_BACK(Phase.ANSWER, Weight.ORDINARY),

    /** A health check failed on a server that is still considered up. */
    SERVER_FAILING(Phase.CAUSE, Weight.SIGN),
    /** A server was marked down because its health checks failed. */
    SERVER_DOWN(Phase.DETECTION, Weight.TROUBLE),
    /** An operator or an agent check took a server out of rotation. */
    SERVER_SET_ASIDE(Phase.CAUSE, Weight.SIGN),
    /** A server was marked up. */
    SERVER_UP(null, Weight.ORDINARY),
    /** A backend has no available server. */
    NO_SERVER(Phase.DETECTION, Weight.TROUBLE),
    /** A backend has an available server again. */
    SERVERS_BACK(Phase.TAKEOVER, Weight.ORDINARY),
    /** Requests to a backend were retried, redispatched or queued; none failed. */
    REQUESTS_SAVED(null, Weight.SIGN),
    /** Requests to a backend failed. */
    REQUESTS_LOST(null, Weight.SIGN),

    /** A monitored service is down. */
    SERVICE_DOWN(Phase.DETECTION, Weight.TROUBLE),
    /** A monitored service is up again. */
    SERVICE_BACK(null, Weight.ORDINARY),

    /** The VRRP master was silent for too long. The subject is the virtual router. */
    MASTER_LOST(Phase.DETECTION, Weight.TROUBLE),
    /** The VRRP master resigned, because it was stopped or killed. */
    MASTER_RESIGNED(Phase.CAUSE, Weight.MOVE),
    /** A machine preempted a master of lower priority. */
    MASTER_OUTRANKED(Phase.CAUSE, Weight.MOVE),
    /** A machine now holds the virtual IPs. */
    ADDRESS_HELD(Phase.ADDRESS, Weight.ORDINARY),
    /** A machine released the virtual IPs, to another machine or on shutdown. */
    ADDRESS_GIVEN_UP(null, Weight.ORDINARY),
    /** A machine must release the virtual IPs because a link, check or other tracked object failed. */
    ROUTER_FAULT(Phase.CAUSE, Weight.TROUBLE),
    /** The same fault on a machine that did not hold the virtual IPs; it cannot take over. */
    ROUTER_UNFIT(null, Weight.ORDINARY),

    /** A node receives no heartbeats from a peer. */
    PEER_LOST(Phase.DETECTION, Weight.TROUBLE),
    /** One of several links between two nodes is down. */
    LINK_LOST(Phase.DETECTION, Weight.SIGN),
    /** A link between two nodes is up again. */
    LINK_BACK(null, Weight.ORDINARY),
    /** The cluster agreed to suspect a node, which receives no further lease grants. */
    NODE_SUSPECT(Phase.DECISION, Weight.SIGN),
    /** The cluster agreed that a node is lost. */
    NODE_LOST(Phase.DECISION, Weight.TROUBLE),
    /** A node left gracefully. */
    NODE_LEFT(Phase.CAUSE, Weight.MOVE),
    /** A node is online. */
    NODE_UP(null, Weight.ORDINARY),
    /** The leader changed. */
    LEADER(Phase.DECISION, Weight.ORDINARY),
    /** A node's lease expired because no majority responds; it may no longer run resources. */
    LEASE_LAPSED(Phase.DETECTION, Weight.TROUBLE),
    /** The watchdog stopped the resources of a node that had no lease. */
    GUARD_STOPPED(Phase.FENCING, Weight.TROUBLE),
    /** A node was fenced. */
    FENCED(Phase.FENCING, Weight.TROUBLE),
    /** A node could not be fenced. */
    FENCING_FAILED(Phase.FENCING, Weight.TROUBLE),
    /** The leader scheduled operations. */
    DECISION(Phase.DECISION, Weight.ORDINARY),
    /** A two-node cluster is down to one node, or has no majority. */
    DEGRADED(Phase.DECISION, Weight.SIGN),
    /** A resource is being started, promoted, demoted or stopped. */
    OPERATION_BEGUN(null, Weight.ORDINARY),
    /** A resource operation completed. */
    OPERATION_DONE(Phase.TAKEOVER, Weight.ORDINARY),
    /** A resource is in the wrong state, or an operation on it failed. */
    RESOURCE_FAILED(Phase.DETECTION, Weight.TROUBLE),
    /** The configuration or the membership was changed. */
    CONFIGURATION(Phase.CAUSE, Weight.SIGN),

    /** Events were dropped because the disk was full or too slow. */
    EVENTS_LOST(null, Weight.ORDINARY);

    /** The significance of an event for incident detection. */
    public enum Weight {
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
    private final Weight weight;

    EventKind(@Nullable Phase phase, Weight weight) {
        this.phase = phase;
        this.weight = weight;
    }

    /** Returns the failover phase that this event marks, or null if it marks none. */
    public @Nullable Phase phase() {
        return phase;
    }

    public Weight weight() {
        return weight;
    }

    /** Returns the kind of event whose condition this one ends for the same subject, or null. */
    public @Nullable EventKind ends() {
        return switch (this) {
            case ANSWERS_BACK -> ANSWERS_STOPPED;
            case SERVERS_BACK -> NO_SERVER;
            case SERVICE_BACK -> SERVICE_DOWN;
            case SERVER_DOWN, SERVER_UP -> SERVER_FAILING;
            case NODE_LOST -> NODE_SUSPECT;
            case OPERATION_DONE, RESOURCE_FAILED -> OPERATION_BEGUN;
            default -> null;
        };
    }

    /** Returns the kind of loss from which this event marks the subject's recovery, or null. */
    public @Nullable EventKind bringsBack() {
        return switch (this) {
            case SERVER_UP -> SERVER_DOWN;
            case NODE_UP -> NODE_LOST;
            default -> null;
        };
    }

    /** Returns whether the event results from an intentional change. */
    public boolean isWanted() {
        return switch (this) {
            case PROCESS_STOPPED, SERVER_SET_ASIDE, MASTER_OUTRANKED, NODE_LEFT, CONFIGURATION ->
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
