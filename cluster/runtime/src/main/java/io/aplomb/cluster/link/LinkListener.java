package io.aplomb.cluster.link;

/**
 * Listener for link events. All calls are made on the detector thread, in event order. They must
 * return quickly: no heartbeat is sent during a call, and after a few hundred milliseconds the
 * other nodes consider this one dead. An exception shuts down the links.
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

    /** Called when a node that is up has been silent for half the timeout. */
    default void peerSuspect(String peer) {}

    /** Called when a suspect node responds again. */
    default void peerCleared(String peer) {}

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
