package io.aplomb.cluster.agent;

import io.aplomb.cluster.controller.OperationResult;
import io.aplomb.cluster.watchdog.Hold;
import java.util.Set;

/** Whom the {@link Executor} tells. Nothing but {@link #held} may throw. */
public interface ExecutorListener {

    /**
     * What came of an order, in the order in which it came; on one thread of the executor. After
     * {@link OperationResult.Status#CANCELLED} a recurring operation is gone.
     */
    void result(OperationResult result);

    /**
     * This node has a resource, or is about to start it; or it has got another recipe. On the
     * thread of the operation, which goes on when this returns, and fails when it throws.
     */
    void held(Hold hold);

    /** A resource that this node has needs fewer others than before; nobody waits for this. */
    void eased(Hold hold);

    /**
     * The end of these processes will be noticed at once from now on; on the thread of an
     * operation.
     */
    default void follows(String resource, Set<Integer> processes) {}

    /** It is stopped; on the thread of the operation. */
    void released(String resource);
}
