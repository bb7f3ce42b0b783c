package io.aplomb.cluster.watchdog;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A leased resource together with the watchdog's progress in stopping it. */
final class TrackedResource {

    /** Progress of the stop. */
    enum Stage {
        /** Not being stopped. */
        ACTIVE,
        /** Waiting for its dependents to stop. */
        WAITING,
        /** A step or a removal is in progress. */
        RUNNING,
        /** Stopped. */
        DONE,
        /** Every step failed. */
        FAILED;

        boolean isInProgress() {
            return this == WAITING || this == RUNNING;
        }
    }

    /** Run ID meaning that no step is running. */
    static final long NO_RUN = -1;

    LeasedResource resource;
    Stage stage = Stage.ACTIVE;

    /** Whether the demote steps are in use instead of the stop steps. */
    boolean demoting;

    /** Whether the resource was demoted and keeps running. */
    boolean demoted;

    /** Index of the next step. */
    int next;

    long run = NO_RUN;
    long stepDeadlineNs = Long.MAX_VALUE;

    /** Whether its processes have been killed during the current stop. */
    boolean killed;

    /** Number of process targets that were killed after an orderly stop. */
    int swept;

    boolean removalRequested;

    /** Whether its removals succeeded, or null while that is unknown. */
    @Nullable Boolean removed;

    TrackedResource(LeasedResource resource) {
        this.resource = resource;
    }

    String id() {
        return resource.id();
    }

    /**
     * Returns whether killing its processes would help. A resource that is being demoted must keep
     * running.
     */
    boolean isKillable() {
        boolean stopping = stage == Stage.WAITING || run != NO_RUN;
        return stopping && !demoting && !killed && !resource.processes().isEmpty();
    }

    /** Marks the resource as killed and restarts its stop from the first step, as after a crash. */
    void kill() {
        queue(false);
        run = NO_RUN;
        stepDeadlineNs = Long.MAX_VALUE;
        killed = true;
    }

    List<StopStep> steps() {
        return demoting ? resource.demote() : resource.stop();
    }

    /** Queues the resource to be stopped or demoted, starting from the first step. */
    void queue(boolean demote) {
        stage = Stage.WAITING;
        demoting = demote;
        killed = false;
        next = 0;
    }

    void markRunning(long number, long untilNs) {
        stage = Stage.RUNNING;
        run = number;
        stepDeadlineNs = untilNs;
    }

    void settle(Stage settled) {
        stage = settled;
        run = NO_RUN;
        stepDeadlineNs = Long.MAX_VALUE;
    }
}
