package io.aplomb.cluster.link;

/** Reason why a link to a node was lost. */
public enum LinkLoss {
    /** The peer or an intermediate device closed the connection. */
    CLOSED,
    /** Nothing was received within the timeout. */
    SILENT,
    /** The peer receives nothing from this node. */
    UNHEARD,
    /** The received data violates the protocol. */
    GARBLED,
    /** The network is no longer configured, or its address has changed. */
    REMOVED
}
