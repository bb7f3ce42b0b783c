package io.aplomb.cluster.link;

/**
 * Listener for link events. All calls are made on the links' thread, in event order. They must
 * return quickly, because nothing is sent or received during a call. An exception shuts down the
 * links.
 */
public interface LinkListener {

    /**
     * Called when a node comes up, before any message from it. Messages can then flow in both
     * directions.
     */
    void peerUp(String peer);

    /**
     * Called when a node goes down. Unacknowledged messages to it are discarded, and may or may not
     * have been received.
     *
     * @param silentNs the time since anything was last received from it
     */
    void peerDown(String peer, DownCause cause, long silentNs);

    /** Called when a link to a node starts working. */
    default void linkUp(String peer, int link) {}

    /** Called when a link to a node fails. The node may still be up through other links. */
    default void linkDown(String peer, int link, LinkLoss reason) {}

    /**
     * Delivers a message from a node that is up, exactly once and in send order. The listener owns
     * the array.
     */
    void message(String peer, byte[] bytes);
}
