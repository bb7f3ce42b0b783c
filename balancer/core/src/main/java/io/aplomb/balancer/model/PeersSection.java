package io.aplomb.balancer.model;

import io.aplomb.base.SourcePosition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A {@code peers} section (manual 3.5): machines that keep stick tables together.
 *
 * @param localPeer the name of this machine: {@code localpeer}, {@code -L}, or the host's name
 * @param bind where the others come in; null if the section does not name this machine or is
 *     disabled, and then there are no peers either
 * @param peers all machines, this one included
 * @param tables its own, named {@code SECTION/TABLE}
 * @param log where its connections and their faults are logged
 * @param updatesAtOnce {@code tune.peers.max-updates-at-once}: entries read under one lock of a
 *     table, and sent in one write
 */
public record PeersSection(
        String name,
        String localPeer,
        @Nullable Bind bind,
        List<Peer> peers,
        List<StickTableSpec> tables,
        List<LogTarget> log,
        int updatesAtOnce) {

    /** As in HAProxy. */
    public static final int DEFAULT_UPDATES_AT_ONCE = 200;

    public PeersSection {
        peers = List.copyOf(peers);
        tables = List.copyOf(tables);
        log = List.copyOf(log);
    }

    /**
     * One {@code peer NAME ADDRESS:PORT} or {@code server NAME ADDRESS:PORT} line.
     *
     * @param tls how it is spoken to, null for without TLS
     */
    public record Peer(
            String name, EndpointSpec endpoint, @Nullable TlsClient tls, SourcePosition position) {}
}
