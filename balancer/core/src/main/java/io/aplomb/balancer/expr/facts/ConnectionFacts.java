package io.aplomb.balancer.expr.facts;

import io.aplomb.base.net.IpAddress;
import org.jspecify.annotations.Nullable;

/**
 * Properties of a client or server connection. On a unix socket, addresses are null and ports are
 * 0.
 */
public interface ConnectionFacts {

    /**
     * The {@link #errorCode} of a connection that the server refused, for which HAProxy has no
     * code.
     */
    int NEVER_OPEN = -1;

    /**
     * Returns the source address, as overridden by any PROXY header. On the server side, this is
     * the local address.
     */
    @Nullable IpAddress source();

    int sourcePort();

    /**
     * Returns the original destination address, before any redirection. On the server side, this is
     * the server's address.
     */
    @Nullable IpAddress destination();

    int destinationPort();

    /**
     * Returns the socket's local address, regardless of packet filter redirection, a PROXY header
     * or rules.
     */
    default @Nullable IpAddress socketAddress() {
        return destination();
    }

    default int socketPort() {
        return destinationPort();
    }

    /** Returns whether the source address belongs to this machine. */
    boolean sourceIsLocal();

    /** Returns whether the destination address belongs to this machine. */
    boolean destinationIsLocal();

    /** Returns the TLS properties, or null if the connection has no established TLS session. */
    @Nullable TlsFacts tls();

    /** Returns 1 for HTTP/1.x, 2 for HTTP/2, 3 for HTTP/3, or 0 if the protocol is not HTTP. */
    int httpMajorVersion();

    /** Returns whether the connection started with a PROXY protocol header. */
    boolean hasProxyHeader();

    /**
     * Returns a TLV of the PROXY protocol version 2 header, or null if there is none of this type.
     *
     * @param type 0..255, such as {@link io.aplomb.balancer.expr.fetch.ProxyFields#AUTHORITY}
     */
    @Nullable String proxyField(int type);

    /**
     * Returns HAProxy's connection error code (see {@code fc_err} in the manual), or 0 if there is
     * no error.
     */
    int errorCode();

    /** Returns the description of the error, or null if there is no error. */
    @Nullable String errorText();

    /**
     * Returns the kernel's TCP statistics, or null if they are unavailable or the connection is not
     * TCP.
     */
    @Nullable TcpFacts tcp();

    /**
     * Returns a view with the connection-level addresses, which neither a PROXY header nor rules
     * after the connection stage change.
     */
    default ConnectionFacts transport() {
        return this;
    }
}
