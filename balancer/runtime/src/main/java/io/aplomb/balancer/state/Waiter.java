package io.aplomb.balancer.state;

/**
 * Callback of a request that waits for a server slot. It is called without locks on the thread that
 * freed the slot, so implementations must hand over to their own event loop.
 */
public interface Waiter {

    /**
     * Grants a slot, which the waiter must return with {@link BackendRuntime#release}.
     *
     * @param position the queue position for the logs; see {@link
     *     io.aplomb.balancer.routing.stream.StreamMetrics#queued}
     */
    void granted(ServerRuntime server, int position);

    /**
     * Removes the request from its queue without a slot; it must select a server again.
     *
     * @param position the queue position for the logs
     */
    void redispatch(int position);
}
