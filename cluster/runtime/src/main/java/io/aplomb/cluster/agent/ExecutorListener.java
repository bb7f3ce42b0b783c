package io.aplomb.cluster.agent;

import io.aplomb.cluster.controller.OperationRequest;
import io.aplomb.cluster.controller.OperationResult;
import io.aplomb.cluster.watchdog.LeasedResource;
import java.util.Set;

/** Listener for {@link Executor} events. Only {@link #held} may throw. */
public interface ExecutorListener {

    /**
     * Receives the result of a request. Results arrive in order on a single executor thread. After
     * {@link OperationResult.Status#CANCELLED}, a recurring operation no longer exists.
     */
    void result(OperationResult result);

    /**
     * Called when this node has a resource or is about to start it, and when its emergency stop
     * steps change. Runs on the operation's thread: the operation continues when this method
     * returns and fails if it throws.
     */
    void held(LeasedResource resource);

    /**
     * Called when a resource on this node has fewer dependencies than before. No operation depends
     * on the outcome.
     */
    void dependenciesReduced(LeasedResource resource);

    /**
     * Called on an operation's thread once the exit of these processes will be detected
     * immediately.
     */
    default void processesWatched(String resource, Set<Integer> processes) {}

    /**
     * Called on a monitor's thread before it activates a held resource again without a request of
     * the cluster. {@link #endRestoration} follows, whatever the result is.
     *
     * @return whether this node may start the resource now
     */
    boolean beginRestoration(OperationRequest monitor) throws InterruptedException;

    /** Called when a monitor can no longer activate its resource. */
    void endRestoration(OperationRequest monitor);

    /** Called on the operation's thread after a resource has stopped. */
    void released(String resource);
}
