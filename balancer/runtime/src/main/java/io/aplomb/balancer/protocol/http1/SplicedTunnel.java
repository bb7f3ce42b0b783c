package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.listener.SplicedDirection;
import io.aplomb.balancer.routing.stream.Stream;
import java.util.function.BooleanSupplier;

/**
 * Splicing of a tunnel while the receiver keeps up. Otherwise the next bytes are copied, which
 * pauses reading.
 */
final class SplicedTunnel {

    private SplicedTunnel() {}

    static void start(Exchange exchange, ServerLease lease, Stream stream) {
        ClientConnection client = exchange.client();
        ServerConnection server = exchange.server();
        BooleanSupplier up =
                () ->
                        server.equals(lease.connection())
                                && client.input() == null
                                && server.isWritable();
        BooleanSupplier down =
                () ->
                        server.equals(lease.connection())
                                && server.input() == null
                                && client.isWritable();
        SplicedDirection.requests(stream, up, exchange::armTimers)
                .start(client.entryPoint(), client.channel(), server.output());
        SplicedDirection.responses(stream, down, exchange::armTimers)
                .start(client.entryPoint(), server.channel(), client.output());
    }
}
