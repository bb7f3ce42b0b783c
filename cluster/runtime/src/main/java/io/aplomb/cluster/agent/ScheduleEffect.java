package io.aplomb.cluster.agent;

import io.aplomb.cluster.controller.OperationRequest;
import io.aplomb.cluster.controller.OperationResult;

/** An action that {@link OperationSchedule} asks its caller to perform. */
sealed interface ScheduleEffect {

    /**
     * Starts an operation. The caller reports its completion through {@link
     * OperationSchedule#finished}.
     *
     * @param run a unique ID for the run
     */
    record Start(long run, OperationRequest request) implements ScheduleEffect {}

    /**
     * Aborts a run. The caller must still report its completion.
     *
     * @param force whether to kill it instead of asking it to terminate
     */
    record Abort(long run, boolean force) implements ScheduleEffect {}

    /** Reports a result to the cluster. */
    record Report(OperationResult result) implements ScheduleEffect {}
}
