package io.aplomb.sites.model;

import java.util.Map;

/**
 * A step, with what the next one needs to know. Immutable.
 *
 * @param attempt identifies the switchover or the suspension. In {@link Step#REQUESTING}, it is the
 *     arbitrator's count of renewals
 * @param lossless whether the move that is under way, or has led to this step, loses nothing
 * @param floors for each database, the position that its next primary must have reached
 */
public record Progress(Step step, long attempt, boolean lossless, Map<String, Long> floors) {

    /** Copies the map. */
    public Progress {
        floors = Map.copyOf(floors);
    }

    /** Returns a step that depends on no earlier one. */
    public static Progress of(Step step) {
        return new Progress(step, 0, false, Map.of());
    }

    /** Returns the next step of the same move. */
    public Progress then(Step next) {
        return new Progress(next, attempt, lossless, floors);
    }
}
