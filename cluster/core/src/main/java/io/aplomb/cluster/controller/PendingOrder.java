package io.aplomb.cluster.controller;

/** A dispatched operation request that has no result yet. @param node the node that executes it @param session the node's session; the request is discarded when the session ends @param atMs the dispatch time, in milliseconds since the epoch */
public record PendingOrder(String node, long session, OperationOrder order, long atMs) {
    /** Returns whether a node's result for the given request completes this one. */
    public boolean isAnsweredBy(String by, OperationOrder answered) {
        return node.equals(by) && order.id().equals(answered.id());
    }
}
