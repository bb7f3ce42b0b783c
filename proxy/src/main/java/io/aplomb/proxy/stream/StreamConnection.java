package io.aplomb.proxy.stream;

import io.aplomb.base.net.IpAddress;
import io.aplomb.sample.facts.ConnectionFacts;
import io.aplomb.sample.facts.TcpFacts;
import io.aplomb.sample.facts.TlsFacts;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The facts of one connection, filled by the data path; the addresses may be replaced by rules. For
 * the event loop that owns the connection.
 */
public final class StreamConnection implements ConnectionFacts {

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
    private @Nullable SocketMarks marks;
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
        marks = null;
        forgetRuled();
    }

    /** Takes over all facts of another, such as the connection that carries this one. */
    public void copy(StreamConnection carrier) {
        open(
                carrier.source(),
                carrier.sourcePort(),
                carrier.destination(),
                carrier.destinationPort(),
                carrier.httpMajorVersion);
        tls = carrier.tls;
        transport = carrier.transport;
        proxyFields = carrier.proxyFields;
        tcp = carrier.tcp;
        marks = carrier.marks;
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

    /** Where rules set options of the socket. */
    public void marks(SocketMarks socket) {
        marks = socket;
    }

    /** The options of the socket; null where there is none. */
    public @Nullable SocketMarks marks() {
        return marks;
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
        }
    }

    /** What session rules have set holds for all requests. */
    public void keepRuled() {
        source = source();
        sourcePort = sourcePort();
        destination = destination();
        destinationPort = destinationPort();
        forgetRuled();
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
        return ruledDestination != null ? ruledDestination : destination;
    }

    @Override
    public int destinationPort() {
        return ruledDestinationPort >= 0 ? ruledDestinationPort : destinationPort;
    }

    @Override
    public boolean sourceIsLocal() {
        IpAddress address = source();
        return address == null || address.isLoopback() || address.equals(destination());
    }

    @Override
    public boolean destinationIsLocal() {
        return ruledDestination == null;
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
