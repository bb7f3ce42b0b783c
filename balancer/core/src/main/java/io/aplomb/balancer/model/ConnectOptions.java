package io.aplomb.balancer.model;

import io.aplomb.balancer.expr.SampleExpression;
import org.jspecify.annotations.Nullable;

/**
 * Options for connections to a {@link Server}.
 *
 * @param source null to let the system choose
 * @param fastOpen {@code tfo}
 * @param smartConnect {@code option tcp-smart-connect}
 * @param namespace a network namespace, or null for that of the process
 * @param socks4 the SOCKS4 proxy to connect through, or null
 */
public record ConnectOptions(
        SocketOptions socket,
        @Nullable Source source,
        boolean fastOpen,
        boolean smartConnect,
        @Nullable String namespace,
        EndpointSpec.@Nullable Inet socks4,
        boolean checkViaSocks4) {

    public static final ConnectOptions NONE =
            new ConnectOptions(SocketOptions.NONE, null, false, false, null, null, false);

    /**
     * Returns only the routing options, for a health or agent check, which must find out whether
     * the server accepts the connection.
     */
    public ConnectOptions forProbe(boolean viaSocks4) {
        return new ConnectOptions(
                SocketOptions.NONE,
                source,
                false,
                false,
                namespace,
                viaSocks4 ? socks4 : null,
                viaSocks4);
    }

    /**
     * Source address of connections (manual 4.2 and 5.2, "source").
     *
     * @param address the address with the first port of the range, or port 0 for any
     * @param lastPort the last port of the range
     * @param foreign {@code usesrc}, or null
     */
    public record Source(
            EndpointSpec.Inet address,
            int lastPort,
            @Nullable String networkInterface,
            @Nullable Foreign foreign) {}

    /** Non-local source address that is presented to servers. */
    public sealed interface Foreign {
        /** {@code usesrc ADDRESS[:PORT]}. */
        record Fixed(EndpointSpec.Inet address) implements Foreign {}

        /** {@code usesrc client} and, without the port, {@code usesrc clientip}. */
        record Client(boolean withPort) implements Foreign {}

        /** {@code usesrc hdr_ip(NAME[,OCCURRENCE])}. */
        record Header(SampleExpression address) implements Foreign {}
    }
}
