package io.aplomb.balancer.listener;

import io.aplomb.balancer.routing.stream.StreamConnection;
import io.aplomb.base.net.IpAddress;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Content of a PROXY protocol header. Fired as a pipeline event.
 *
 * @param source null if the header has no client address (LOCAL, UNKNOWN)
 * @param fields the version 2 TLVs by type; null for a NetScaler header, which does not count for
 *     {@code fc_rcvd_proxy}
 */
public record ProxyHeader(
        @Nullable IpAddress source,
        int sourcePort,
        @Nullable IpAddress destination,
        int destinationPort,
        @Nullable Map<Integer, String> fields) {

    public ProxyHeader {
        fields = fields == null ? null : Map.copyOf(fields);
    }

    /** Returns a header without addresses. */
    static ProxyHeader local() {
        return new ProxyHeader(null, 0, null, 0, Map.of());
    }

    /** Applies the header to the connection. */
    public void applyTo(StreamConnection client) {
        client.proxied(source, sourcePort, destination, destinationPort, fields);
    }
}
