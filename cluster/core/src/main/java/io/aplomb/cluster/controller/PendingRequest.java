package io.aplomb.cluster.controller;

/**
 * A dispatched operation request that has no result yet.
 *
 * @param node the node that executes it
 * @param session the node's session; the request is discarded when the session ends
 * @param atMs the dispatch time, in milliseconds since the epoch
 */
public record PendingRequest(String node, long session, OperationRequest request, long atMs) {
    /** Returns whether a node's result for the given request completes this one. */
    public boolean isCompletedBy(String by, OperationRequest completed) {
        return node.equals(by) && request.id().equals(completed.id());
    }
}
