package io.aplomb.cluster.lease;

/**
 * The state of a node's resources within one session. Only a new session returns to {@link
 * #ACTIVE}.
 *
 * <pre>
 *  NONE --session--> ACTIVE --daemon timeout--> RELEASING --all stopped--> STOPPED
 *                      |                            | lease expired,          ^
 *                      | lease expired              | or a stop failed        | all stopped
 *                      '--------------------------> EXPIRED ------------------'
 * </pre>
 */
public enum LeasePhase {
    /** The node has no session. */
    NONE,
    /** The node may run resources while it holds a lease. */
    ACTIVE,
    /** The node keeps its lease while the watchdog stops its resources in order. */
    RELEASING,
    /** The node has given up its lease, and the watchdog applies the expiry policy. */
    EXPIRED,
    /** All resources are stopped, apart from unguarded ones. */
    STOPPED
}
