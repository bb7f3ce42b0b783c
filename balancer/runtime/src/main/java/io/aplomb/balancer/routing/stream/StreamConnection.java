package io.aplomb.balancer.routing.stream;

import io.aplomb.balancer.expr.facts.ConnectionFacts;
import io.aplomb.balancer.expr.facts.TcpFacts;
import io.aplomb.balancer.expr.facts.TlsFacts;
import io.aplomb.base.net.IpAddress;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Addresses and other details of one connection. The data path fills them in, and rules may override the addresses. Confined to the connection's event loop. */
public final class StreamConnection implements ConnectionFacts {

    /** Destination port value meaning that address and port are read from the socket on demand. */
    private static final int OF_SOCKET = -1;

    private @Nullable IpAddress source;
    private int sourcePort;
    private @Nullable IpAddress destination;
    private int destinationPort;

    /** The original addresses, or null until they are overridden. */
    private @Nullable StreamConnection transport;

    private @Nullable IpAddress ruledSource;
    private int ruledSourcePort = -1;
    private @Nullable IpAddress ruledDestination;
    private int ruledDestinationPort = -1;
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
        forgetRuled();
    }

    /** Resets for an accepted client connection. */
    public void accepted(AcceptedSocket on, @Nullable IpAddress from, int fromPort, int http) {
        open(from, fromPort, null, OF_SOCKET, http);
        socket = on;
    }

    /** Copies all details from another connection, such as the multiplexed parent. */
    public void copy(StreamConnection carrier) {
        open(
                carrier.source(),
                carrier.sourcePort(),
                carrier.destination,
                carrier.destinationPort,
                carrier.httpMajorVersion);
        keepDestinationOf(carrier);
        tls = carrier.tls;
        transport = carrier.transport;
        proxyFields = carrier.proxyFields;
        tcp = carrier.tcp;
        socket = carrier.socket;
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

    /** Applies {@code set-src} to the current request or, before the first request, to the connection. */
    public void replaceSource(IpAddress address) {
        keepTransport();
        ruledSource = address;
    }

    public void replaceSourcePort(int port) {
        keepTransport();
        ruledSourcePort = port;
    }

    public void replaceDestination(IpAddress address) {
        keepTransport();
        ruledDestination = address;
    }

    public void replaceDestinationPort(int port) {
        keepTransport();
        ruledDestinationPort = port;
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
    public void keepRuledAsTransport() {
        keepRuled();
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
    public void keepRuled() {
        source = source();
        sourcePort = sourcePort();
        keepDestinationOf(this);
        forgetRuled();
    }

    private void keepDestinationOf(StreamConnection ruled) {
        if (ruled.ruledDestination != null || ruled.ruledDestinationPort >= 0) {
            destination = ruled.destination();
            destinationPort = ruled.destinationPort();
        }
    }

    void forgetRuled() {
        ruledSource = null;
        ruledSourcePort = -1;
        ruledDestination = null;
        ruledDestinationPort = -1;
    }

    @Override
    public @Nullable IpAddress source() {
        return ruledSource != null ? ruledSource : source;
    }

    @Override
    public int sourcePort() {
        return ruledSourcePort >= 0 ? ruledSourcePort : sourcePort;
    }

    @Override
    public @Nullable IpAddress destination() {
        if (ruledDestination != null) {
            return ruledDestination;
        }
        return destinationPort == OF_SOCKET && socket != null ? socket.destination() : destination;
    }

    @Override
    public int destinationPort() {
        if (ruledDestinationPort >= 0) {
            return ruledDestinationPort;
        }
        return destinationPort == OF_SOCKET && socket != null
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
