package io.aplomb.balancer.routing.stream;

import io.aplomb.balancer.expr.facts.ConnectionFacts;
import io.aplomb.balancer.expr.facts.TcpFacts;
import io.aplomb.balancer.expr.facts.TlsFacts;
import io.aplomb.base.net.IpAddress;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The facts of one connection, filled by the data path; the addresses may be replaced by rules. For
 * the event loop that owns the connection.
 */
public final class StreamConnection implements ConnectionFacts {

    /** In place of the destination's port: the socket is asked for both when they are wanted. */
    private static final int OF_SOCKET = -1;

    private @Nullable IpAddress source;
    private int sourcePort;
    private @Nullable IpAddress destination;
    private int destinationPort;

    /** The addresses as they were before anything replaced them; null until something does. */
    private @Nullable StreamConnection transport;

    private @Nullable IpAddress ruledSource;
    private int ruledSourcePort = -1;
    private @Nullable IpAddress ruledDestination;
    private int ruledDestinationPort = -1;
    private @Nullable TlsFacts tls;
    private int httpMajorVersion;

    /** What a PROXY protocol header told besides addresses, by type; null when none came. */
    private @Nullable Map<Integer, String> proxyFields;

    private int errorCode;
    private @Nullable String errorText;
    private @Nullable Supplier<@Nullable TcpFacts> tcp;
    private @Nullable AcceptedSocket socket;
    private @Nullable IpAddress sourceOfText;
    private String sourceText = "";

    /** Begins a new connection; addresses are null on a unix socket. */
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

    /** Begins the connection of a client. */
    public void accepted(AcceptedSocket on, @Nullable IpAddress from, int fromPort, int http) {
        open(from, fromPort, null, OF_SOCKET, http);
        socket = on;
    }

    /** Takes over all facts of another, such as the connection that carries this one. */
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

    /** The client turned out to speak another version of HTTP. */
    public void httpMajorVersion(int version) {
        httpMajorVersion = version;
    }

    /** The PROXY protocol told other addresses; they hold for the whole connection. */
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

    /** Null where there is none. */
    public @Nullable AcceptedSocket socket() {
        return socket;
    }

    /** Where kernel facts come from when asked for. */
    public void tcp(Supplier<@Nullable TcpFacts> facts) {
        tcp = facts;
    }

    /** Why it failed; the first reason stays, as it explains the others. */
    public void error(int code, String text) {
        if (errorCode == 0) {
            errorCode = code;
            errorText = text;
        }
    }

    /** {@code set-src}: for the present request, or before the first one for the connection. */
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

    /** The source as text, made once for a connection; empty on a unix socket. */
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

    /** What connection rules have set counts as the connection's own. */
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

    /** What session rules have set holds for all requests. */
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
