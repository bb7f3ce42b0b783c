package io.aplomb.balancer.expr.facts;

import io.aplomb.base.net.IpAddress;
import org.jspecify.annotations.Nullable;

/**
 * One connection, of the client or to the server. Addresses are null on a unix socket; a port
 * without address is 0.
 */
public interface ConnectionFacts {

    /** The {@link #errorCode} of one that a server refused: HAProxy has no number for that. */
    int NEVER_OPEN = -1;

    /** Who opened it; after the PROXY protocol, who it says. On the server side our own address. */
    @Nullable IpAddress source();

    int sourcePort();

    /** Where it was opened to, before any redirection; on the server side the server. */
    @Nullable IpAddress destination();

    int destinationPort();

    /** Where it arrived, whatever the packet filter, a PROXY header or rules say. */
    default @Nullable IpAddress socketAddress() {
        return destination();
    }

    default int socketPort() {
        return destinationPort();
    }

    /** Whether the source address belongs to this machine. */
    boolean sourceIsLocal();

    /** Whether the destination address belongs to this machine. */
    boolean destinationIsLocal();

    /** TLS of this connection, null when it has none or it is not established. */
    @Nullable TlsFacts tls();

    /** 1 for HTTP/1.x, 2 for HTTP/2, 3 for HTTP/3, 0 when not HTTP. */
    int httpMajorVersion();

    /** Whether a PROXY protocol header came with it. */
    boolean hasProxyHeader();

    /**
     * A field of the PROXY protocol header of version 2; null when it had none of that type.
     *
     * @param type 0..255, such as {@link io.aplomb.balancer.expr.fetch.ProxyFields#AUTHORITY}
     */
    @Nullable String proxyField(int type);

    /** HAProxy's numeric connection error (manual fc_err), 0 when none. */
    int errorCode();

    /** The text of that error, null when none. */
    @Nullable String errorText();

    /** Kernel facts, null when not TCP or the kernel gives none. */
    @Nullable TcpFacts tcp();

    /**
     * Its own addresses, which a PROXY header and rules after those of the connection leave alone.
     */
    default ConnectionFacts transport() {
        return this;
    }
}
