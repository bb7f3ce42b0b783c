package io.aplomb.balancer.model;

import io.aplomb.balancer.expr.SampleExpression;
import org.jspecify.annotations.Nullable;

/**
 * How connections to a {@link Server} are made.
 *
 * @param source null for the system's choice
 * @param fastOpen {@code tfo}
 * @param smartConnect {@code option tcp-smart-connect}
 * @param namespace the name of a network namespace, null for the process's own
 * @param socks4 the SOCKS4 proxy to go through, null for none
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

    /** The route alone, for a check or an agent: it has to learn whether the server accepts. */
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
     * Where connections come from (manual 4.2 and 5.2 "source").
     *
     * @param address with the first port, or 0 for any
     * @param lastPort the end of the range of ports
     * @param foreign {@code usesrc}, null for none
     */
    public record Source(
            EndpointSpec.Inet address,
            int lastPort,
            @Nullable String networkInterface,
            @Nullable Foreign foreign) {}

    /** An address that servers see although it is not this machine's. */
    public sealed interface Foreign {
        /** {@code usesrc ADDRESS[:PORT]}. */
        record Fixed(EndpointSpec.Inet address) implements Foreign {}

        /** {@code usesrc client} and, without the port, {@code usesrc clientip}. */
        record Client(boolean withPort) implements Foreign {}

        /** {@code usesrc hdr_ip(NAME[,OCCURRENCE])}. */
        record Header(SampleExpression address) implements Foreign {}
    }
}
