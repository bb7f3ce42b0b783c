package io.aplomb.api.event;

import org.jspecify.annotations.Nullable;

/** What sort of thing happened. */
public enum EventKind {
    /** Something was broken or changed on purpose, at this moment: by a lab, or a test. */
    ACT(Phase.CAUSE, Weight.TROUBLE),
    /** A person said what is to come. */
    NOTE(Phase.CAUSE, Weight.TROUBLE),
    /** A process of ours is ready. */
    PROCESS_STARTED(null, Weight.ORDINARY),
    /** A process of ours was told to end, and does. */
    PROCESS_STOPPED(Phase.CAUSE, Weight.SIGN),

    /** A client begins to ask for something all the time. */
    PROBE_STARTED(null, Weight.ORDINARY),
    /** It ends. */
    PROBE_STOPPED(null, Weight.ORDINARY),
    /** A client gets no good answer any more. The subject is what it asks for. */
    ANSWERS_STOPPED(Phase.CAUSE, Weight.TROUBLE),
    /** It gets good answers again. */
    ANSWERS_BACK(Phase.ANSWER, Weight.ORDINARY),

    /** A check of a server failed that still counts as up. */
    SERVER_FAILING(Phase.CAUSE, Weight.SIGN),
    /** A server gets no requests any more, for its checks failed. */
    SERVER_DOWN(Phase.DETECTION, Weight.TROUBLE),
    /** A person or an agent set a server aside. */
    SERVER_SET_ASIDE(Phase.CAUSE, Weight.SIGN),
    /** A server gets requests. */
    SERVER_UP(null, Weight.ORDINARY),
    /** A backend has no server left. */
    NO_SERVER(Phase.DETECTION, Weight.TROUBLE),
    /** A backend has a server again. */
    SERVERS_BACK(Phase.TAKEOVER, Weight.ORDINARY),
    /** Requests of a backend were tried again, sent elsewhere or held; none was lost. */
    REQUESTS_SAVED(null, Weight.SIGN),
    /** Requests of a backend were lost. */
    REQUESTS_LOST(null, Weight.SIGN),

    /** A monitored service is not there. */
    SERVICE_DOWN(Phase.DETECTION, Weight.TROUBLE),
    /** It is there again. */
    SERVICE_BACK(null, Weight.ORDINARY),

    /** The owner of virtual addresses said nothing for too long. The subject is the router. */
    MASTER_LOST(Phase.DETECTION, Weight.TROUBLE),
    /** The owner of virtual addresses ended with a last word: told to, or killed. */
    MASTER_RESIGNED(Phase.CAUSE, Weight.MOVE),
    /** A machine takes virtual addresses from a lesser one. */
    MASTER_OUTRANKED(Phase.CAUSE, Weight.MOVE),
    /** A machine has virtual addresses now. */
    ADDRESS_HELD(Phase.ADDRESS, Weight.ORDINARY),
    /** A machine gave virtual addresses up, for another or because it ends. */
    ADDRESS_GIVEN_UP(null, Weight.ORDINARY),
    /** A machine must give virtual addresses up: a link, a check, something it watches. */
    ROUTER_FAULT(Phase.CAUSE, Weight.TROUBLE),
    /** The same of a machine that did not have them: it could not take over. */
    ROUTER_UNFIT(null, Weight.ORDINARY),

    /** A node hears nothing of another one. */
    PEER_LOST(Phase.DETECTION, Weight.TROUBLE),
    /** One of several networks between two nodes is cut. */
    LINK_LOST(Phase.DETECTION, Weight.SIGN),
    /** It works again. */
    LINK_BACK(null, Weight.ORDINARY),
    /** The cluster agreed that a node is believed lost: it gets no voice any more. */
    NODE_SUSPECT(Phase.DECISION, Weight.SIGN),
    /** The cluster agreed that a node is lost. */
    NODE_LOST(Phase.DECISION, Weight.TROUBLE),
    /** A node left in order. */
    NODE_LEFT(Phase.CAUSE, Weight.MOVE),
    /** A node is there. */
    NODE_UP(null, Weight.ORDINARY),
    /** Another node leads. */
    LEADER(Phase.DECISION, Weight.ORDINARY),
    /** A node may run nothing any more, for no majority answers it. */
    LEASE_LAPSED(Phase.DETECTION, Weight.TROUBLE),
    /** The guard stopped what a node ran without a lease. */
    GUARD_STOPPED(Phase.FENCING, Weight.TROUBLE),
    /** A node was fenced. */
    FENCED(Phase.FENCING, Weight.TROUBLE),
    /** A node could not be fenced. */
    FENCING_FAILED(Phase.FENCING, Weight.TROUBLE),
    /** The leader decided what is to be done. */
    DECISION(Phase.DECISION, Weight.ORDINARY),
    /** Two nodes are one now, or without a majority. */
    DEGRADED(Phase.DECISION, Weight.SIGN),
    /** A resource is being started, promoted, demoted or stopped. */
    OPERATION_BEGUN(null, Weight.ORDINARY),
    /** That is done. */
    OPERATION_DONE(Phase.TAKEOVER, Weight.ORDINARY),
    /** A resource failed: it is not what it should be, or an operation did not succeed. */
    RESOURCE_FAILED(Phase.DETECTION, Weight.TROUBLE),
    /** The configuration or the membership was changed. */
    CONFIGURATION(Phase.CAUSE, Weight.SIGN),

    /** Events were lost, for the disk was full or too slow. */
    EVENTS_LOST(null, Weight.ORDINARY);

    /** Whether an event makes an incident. */
    public enum Weight {
        /** Belongs to one that is under way; begins none. */
        ORDINARY,
        /** May be the first of one; is nothing without what follows. */
        SIGN,
        /** The service went elsewhere, be it that somebody wanted it. */
        MOVE,
        /** Something broke. */
        TROUBLE
    }

    private final @Nullable Phase phase;
    private final Weight weight;

    EventKind(@Nullable Phase phase, Weight weight) {
        this.phase = phase;
        this.weight = weight;
    }

    /** The phase of a failover that is reached with it; null for none. */
    public @Nullable Phase phase() {
        return phase;
    }

    public Weight weight() {
        return weight;
    }

    /** What lasts until this happens to the same subject; null for nothing. */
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

    /** What was missing until this happens to the same subject; null for nothing. */
    public @Nullable EventKind bringsBack() {
        return switch (this) {
            case SERVER_UP -> SERVER_DOWN;
            case NODE_UP -> NODE_LOST;
            default -> null;
        };
    }

    /** Whether somebody wanted it. */
    public boolean isWanted() {
        return switch (this) {
            case PROCESS_STOPPED, SERVER_SET_ASIDE, MASTER_OUTRANKED, NODE_LEFT, CONFIGURATION ->
                    true;
            default -> false;
        };
    }

    /** Whether somebody told it who made it happen. */
    public boolean isAnnounced() {
        return this == ACT || this == NOTE;
    }

    /** Whether it is counted only: it prolongs nothing. */
    public boolean isCount() {
        return this == REQUESTS_SAVED || this == REQUESTS_LOST || this == EVENTS_LOST;
    }
}
