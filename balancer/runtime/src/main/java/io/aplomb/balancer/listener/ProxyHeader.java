package io.aplomb.balancer.listener;

import io.aplomb.balancer.routing.stream.StreamConnection;
import io.aplomb.base.net.IpAddress;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a PROXY protocol header told; travels down the pipeline as an event.
 *
 * @param source null when the sender spoke for itself (LOCAL, UNKNOWN)
 * @param fields of version 2, by their types; null for NetScaler's header, which {@code
 *     fc_rcvd_proxy} does not count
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

    /** A header without addresses. */
    static ProxyHeader local() {
        return new ProxyHeader(null, 0, null, 0, Map.of());
    }

    /** Puts it into the facts of the connection. */
    public void applyTo(StreamConnection client) {
        client.proxied(source, sourcePort, destination, destinationPort, fields);
    }
}
