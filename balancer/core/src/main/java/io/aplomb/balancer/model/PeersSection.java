package io.aplomb.balancer.model;

import io.aplomb.base.SourcePosition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A {@code peers} section (manual 3.5): hosts that replicate stick tables.
 *
 * @param localPeer this host's name, from {@code localpeer}, {@code -L} or the host name
 * @param bind the listener for other peers; null if the section is disabled or does not name this
 *     host, in which case there are no peers either
 * @param peers all peers, including this host
 * @param tables the section's own tables, named {@code SECTION/TABLE}
 * @param log the targets for connection events and errors
 * @param updatesAtOnce {@code tune.peers.max-updates-at-once}: entries read per table lock and sent
 *     per write
 */
public record PeersSection(
        String name,
        String localPeer,
        @Nullable Bind bind,
        List<Peer> peers,
        List<StickTableSpec> tables,
        List<LogTarget> log,
        int updatesAtOnce) {

    /** HAProxy's default. */
    public static final int DEFAULT_UPDATES_AT_ONCE = 200;

    public PeersSection {
        peers = List.copyOf(peers);
        tables = List.copyOf(tables);
        log = List.copyOf(log);
    }

    /**
     * One {@code peer NAME ADDRESS:PORT} or {@code server NAME ADDRESS:PORT} line.
     *
     * @param tls the TLS settings, or null for plain TCP
     */
    public record Peer(
            String name, EndpointSpec endpoint, @Nullable TlsClient tls, SourcePosition position) {}
}
