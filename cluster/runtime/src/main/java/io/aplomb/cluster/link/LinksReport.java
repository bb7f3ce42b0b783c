package io.aplomb.cluster.link;

import java.net.InetSocketAddress;
import java.util.List;

/**
 * Immutable snapshot of the status of the links.
 *
 * @param listening the addresses that are being listened on
 * @param missing the addresses that could not be bound yet, because they are absent from this
 *     machine or in use
 * @param peers all other nodes
 * @param stalls how often the links' thread was delayed by more than half a keepalive interval
 * @param longestStallNs the longest such delay
 * @param refused the number of connections rejected for lacking a cluster certificate, not being a
 *     member or violating the protocol
 * @param lastRefusal the reason for the last rejection, or empty if there was none
 */
public record LinksReport(
        List<InetSocketAddress> listening,
        List<InetSocketAddress> missing,
        List<PeerReport> peers,
        long stalls,
        long longestStallNs,
        long refused,
        String lastRefusal) {

    /** Makes immutable copies. */
    public LinksReport {
        listening = List.copyOf(listening);
        missing = List.copyOf(missing);
        peers = List.copyOf(peers);
    }

    /**
     * Status of one other node.
     *
     * @param up whether it is considered up
     * @param links its links, in the order of its addresses
     * @param queuedBytes the size of the messages that it has not acknowledged
     * @param messagesSent the count since this process started
     * @param messagesReceived the count since this process started
     * @param messagesDropped the messages dropped because it was down or its queue was full
     * @param downs how often it went down
     */
    public record PeerReport(
            String name,
            boolean up,
            List<LinkReport> links,
            long queuedBytes,
            long messagesSent,
            long messagesReceived,
            long messagesDropped,
            long downs) {

        /** Makes an immutable copy. */
        public PeerReport {
            links = List.copyOf(links);
        }
    }

    /**
     * Status of one link.
     *
     * @param number the network number, starting at 0
     * @param address the address of the other node
     * @param up whether the link works
     * @param roundTripNs the smoothed round-trip time, or -1 if unknown
     * @param silentNs the time since anything was last received, or -1 while the link is down
     * @param lateKeepalives the keepalives on this connection that arrived more than one interval
     *     late
     * @param connects how often the link was established
     * @param losses how often it was lost
     */
    public record LinkReport(
            int number,
            InetSocketAddress address,
            boolean up,
            long roundTripNs,
            long silentNs,
            long lateKeepalives,
            long connects,
            long losses) {}
}
