package io.aplomb.balancer.routing.stream;

import io.aplomb.balancer.expr.facts.ConnectionFacts;
import io.aplomb.balancer.expr.facts.TcpFacts;
import io.aplomb.balancer.expr.facts.TlsFacts;
import io.aplomb.base.net.IpAddress;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Addresses and other details of one connection. The data path fills them in, and rules may
 * override the addresses. Confined to the connection's event loop.
 */
public final class StreamConnection implements ConnectionFacts {

    /** Destination port value meaning that address and port are read from the socket on demand. */
    private static final int FROM_SOCKET = -1;

    private @Nullable IpAddress source;
    private int sourcePort;
    private @Nullable IpAddress destination;
    private int destinationPort;

    /** The original addresses, or null until they are overridden. */
    private @Nullable StreamConnection transport;

    private @Nullable IpAddress sourceOverride;
    private int sourcePortOverride = -1;
    private @Nullable IpAddress destinationOverride;
    private int destinationPortOverride = -1;
    private @Nullable TlsFacts tls;
    private int httpMajorVersion;

    /** The PROXY protocol TLVs by type, or null if no header was received. */
    private @Nullable Map<Integer, String> proxyFields;

    private int errorCode;
    private @Nullable String errorText;
    private @Nullable Supplier<@Nullable TcpFacts> tcp;
    private @Nullable AcceptedSocket socket;
    private @Nullable IpAddress sourceOfText;
    private String sourceText = "";

    /** Resets for a new connection. The addresses are null for a unix socket. */
    public void open(
            @Nullable IpAddress from, int fromPort, @Nullable IpAddress to, int toPort, int http) {
        source = from;
        sourcePort = fromPort;
        destination = to;
        destinationPort = toPort;
        httpMajorVersion = http;
        transport = null;
        tls = null;
        proxyFields = null;
        errorCode = 0;
        errorText = null;
        tcp = null;
        socket = null;
        clearOverrides();
    }

    /** Resets for an accepted client connection. */
    public void accepted(AcceptedSocket on, @Nullable IpAddress from, int fromPort, int http) {
        open(from, fromPort, null, FROM_SOCKET, http);
        socket = on;
    }

    /** Copies all details from another connection, such as the multiplexed parent. */
    public void copy(StreamConnection other) {
        open(
                other.source(),
                other.sourcePort(),
                other.destination,
                other.destinationPort,
                other.httpMajorVersion);
        keepDestinationOf(other);
        tls = other.tls;
        transport = other.transport;
        proxyFields = other.proxyFields;
        tcp = other.tcp;
        socket = other.socket;
    }

    /** Sets the HTTP version that the client turned out to use. */
    public void httpMajorVersion(int version) {
        httpMajorVersion = version;
    }

    /** Applies the addresses from a PROXY protocol header to the whole connection. */
    public void proxied(
            @Nullable IpAddress from,
            int fromPort,
            @Nullable IpAddress to,
            int toPort,
            @Nullable Map<Integer, String> fields) {
        if (from != null) {
            keepTransport();
            source = from;
            sourcePort = fromPort;
            destination = to;
            destinationPort = toPort;
        }
        proxyFields = fields;
    }

    public void tls(@Nullable TlsFacts facts) {
        tls = facts;
    }

    /** Returns the client socket, or null. */
    public @Nullable AcceptedSocket socket() {
        return socket;
    }

    /** Sets the supplier of the kernel's TCP metrics. */
    public void tcp(Supplier<@Nullable TcpFacts> facts) {
        tcp = facts;
    }

    /** Records an error. Only the first is kept, since it explains the later ones. */
    public void error(int code, String text) {
        if (errorCode == 0) {
            errorCode = code;
            errorText = text;
        }
    }

    /**
     * Applies {@code set-src} to the current request or, before the first request, to the
     * connection.
     */
    public void replaceSource(IpAddress address) {
        keepTransport();
        sourceOverride = address;
    }

    public void replaceSourcePort(int port) {
        keepTransport();
        sourcePortOverride = port;
    }

    public void replaceDestination(IpAddress address) {
        keepTransport();
        destinationOverride = address;
    }

    public void replaceDestinationPort(int port) {
        keepTransport();
        destinationPortOverride = port;
    }

    /** Returns the source address as cached text, or an empty string for a unix socket. */
    public String sourceText() {
        IpAddress address = source();
        if (address == null) {
            return "";
        }
        if (!address.equals(sourceOfText)) {
            sourceOfText = address;
            sourceText = address.toString();
        }
        return sourceText;
    }

    /** Makes the addresses set by connection rules the connection's own. */
    public void commitOverridesAsTransport() {
        commitOverrides();
        transport = null;
    }

    @Override
    public ConnectionFacts transport() {
        return transport == null ? this : transport;
    }

    private void keepTransport() {
        if (transport == null) {
            transport = new StreamConnection();
            transport.open(source, sourcePort, destination, destinationPort, httpMajorVersion);
            transport.socket = socket;
        }
    }

    /** Makes the addresses set by session rules apply to all requests. */
    public void commitOverrides() {
        source = source();
        sourcePort = sourcePort();
        keepDestinationOf(this);
        clearOverrides();
    }

    private void keepDestinationOf(StreamConnection other) {
        if (other.destinationOverride != null || other.destinationPortOverride >= 0) {
            destination = other.destination();
            destinationPort = other.destinationPort();
        }
    }

    void clearOverrides() {
        sourceOverride = null;
        sourcePortOverride = -1;
        destinationOverride = null;
        destinationPortOverride = -1;
    }

    @Override
    public @Nullable IpAddress source() {
        return sourceOverride != null ? sourceOverride : source;
    }

    @Override
    public int sourcePort() {
        return sourcePortOverride >= 0 ? sourcePortOverride : sourcePort;
    }

    @Override
    public @Nullable IpAddress destination() {
        if (destinationOverride != null) {
            return destinationOverride;
        }
        return destinationPort == FROM_SOCKET && socket != null
                ? socket.destination()
                : destination;
    }

    @Override
    public int destinationPort() {
        if (destinationPortOverride >= 0) {
            return destinationPortOverride;
        }
        return destinationPort == FROM_SOCKET && socket != null
                ? socket.destinationPort()
                : destinationPort;
    }

    @Override
    public @Nullable IpAddress socketAddress() {
        return socket == null ? destination : socket.address();
    }

    @Override
    public int socketPort() {
        return socket == null ? destinationPort : socket.port();
    }

    @Override
    public boolean sourceIsLocal() {
        return isLocal(source());
    }

    @Override
    public boolean destinationIsLocal() {
        return isLocal(destination());
    }

    private boolean isLocal(@Nullable IpAddress address) {
        return address == null || (socket == null ? address.isLoopback() : socket.isLocal(address));
    }

    @Override
    public @Nullable TlsFacts tls() {
        return tls;
    }

    @Override
    public int httpMajorVersion() {
        return httpMajorVersion;
    }

    @Override
    public boolean hasProxyHeader() {
        return proxyFields != null;
    }

    @Override
    public @Nullable String proxyField(int type) {
        return proxyFields == null ? null : proxyFields.get(type);
    }

    @Override
    public int errorCode() {
        return errorCode;
    }

    @Override
    public @Nullable String errorText() {
        return errorText;
    }

    @Override
    public @Nullable TcpFacts tcp() {
        return tcp == null ? null : tcp.get();
    }
}
