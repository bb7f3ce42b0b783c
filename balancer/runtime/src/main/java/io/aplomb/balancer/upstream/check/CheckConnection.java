package io.aplomb.balancer.upstream.check;

import io.aplomb.balancer.model.ConnectOptions;
import io.aplomb.balancer.model.EndpointSpec;
import io.aplomb.balancer.routing.stream.StreamConnection;
import io.aplomb.balancer.tls.CheckTls;
import io.aplomb.balancer.tls.TlsFailure;
import io.aplomb.balancer.tls.TlsSessionFacts;
import io.aplomb.balancer.transport.Addresses;
import io.aplomb.balancer.transport.BlockingDialer;
import io.aplomb.balancer.transport.BlockingStream;
import io.aplomb.balancer.transport.Outbound;
import io.aplomb.balancer.upstream.health.CheckStatus;
import io.aplomb.base.Check;
import io.aplomb.base.net.IpAddress;
import java.io.EOFException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import jdk.net.ExtendedSocketOptions;
import org.jspecify.annotations.Nullable;

/**
 * The connection of one check. Its waits together end at the timeout set last; failures come out as
 * the layer that failed. Confined to the check's thread.
 */
final class CheckConnection implements AutoCloseable {

    private final EndpointSpec target;
    private final ConnectOptions route;
    private @Nullable Socket socket;
    private final Ending ending;
    private final StreamConnection facts = new StreamConnection();
    private @Nullable InputStream in;
    private @Nullable OutputStream out;

    /**
     * Only waiting for the server uses it up: our own work, slow after a start, is not its fault.
     */
    private long leftNs;

    /** How a connection is ended. */
    enum Ending {
        /** In order, for servers that complain of resets. */
        CLOSE,
        /** With a reset, which leaves nothing behind in TIME_WAIT. */
        RESET,
        /** With a reset in place of the handshake's last packet: the application sees nothing. */
        EARLY_RESET
    }

    /** One that is yet to be opened. */
    CheckConnection(EndpointSpec target, ConnectOptions route, Ending ending) {
        this.route = route;
        this.ending = ending;
        this.target = target;
    }

    /**
     * Connects.
     *
     * @param dialer for what the JDK's sockets cannot do
     * @throws CheckFailure L4CON or L4TOUT
     */
    void open(long timeoutMs, BlockingDialer dialer) throws CheckFailure {
        try {
            connect(timeoutMs, dialer);
        } catch (SocketTimeoutException e) {
            throw new CheckFailure(CheckStatus.L4_TIMEOUT, "");
        } catch (IOException e) {
            throw notConnected(target, e);
        }
    }

    /**
     * HAProxy tells a refusal from what fails before a packet is sent, and from a proxy's refusal.
     */
    private static CheckFailure notConnected(EndpointSpec target, IOException failure) {
        String words =
                failure.getCause() instanceof FileNotFoundException
                        ? "No such file or directory"
                        : words(failure);
        String general = "General socket error (" + words + ")";
        if (target instanceof EndpointSpec.Unix || target instanceof EndpointSpec.AbstractUnix) {
            return new CheckFailure(CheckStatus.SOCKET_ERROR, general);
        }
        return new CheckFailure(
                words.startsWith("SOCKS4") ? CheckStatus.SOCKET_ERROR : CheckStatus.L4_CONNECTION,
                words.equals("Network is unreachable") ? general : words);
    }

    private void connect(long timeoutMs, BlockingDialer dialer) throws IOException {
        switch (target) {
            case EndpointSpec.Inet(IpAddress address, int port) ->
                    connect(
                            address == null
                                    ? new InetSocketAddress(InetAddress.getLoopbackAddress(), port)
                                    : Addresses.inet(address, port),
                            timeoutMs,
                            dialer);
            case EndpointSpec.Host(String name, int port) ->
                    connect(new InetSocketAddress(name, port), timeoutMs, dialer);
            case EndpointSpec.Unix _, EndpointSpec.AbstractUnix _ ->
                    use(new StreamSocket(dialer.connect(target, timeoutMs)));
            case EndpointSpec.Descriptor descriptor ->
                    throw new IOException("no address: " + descriptor.text());
        }
    }

    private void connect(InetSocketAddress address, long timeoutMs, BlockingDialer dialer)
            throws IOException {
        if (!route.equals(ConnectOptions.NONE) && !address.isUnresolved()) {
            BlockingStream stream =
                    dialer.connect(
                            new Outbound(address, route, null, false),
                            ending != Ending.CLOSE,
                            timeoutMs);
            use(new StreamSocket(stream));
            describe(stream.localAddress(), address);
            return;
        }
        // Else the JDK looks for a SOCKS proxy first, and takes that time off the server's.
        Socket inet = new Socket(Proxy.NO_PROXY);
        socket = inet;
        inet.setTcpNoDelay(true);
        inet.setSoLinger(ending != Ending.CLOSE, 0);
        if (ending == Ending.EARLY_RESET
                && inet.supportedOptions().contains(ExtendedSocketOptions.TCP_QUICKACK)) {
            inet.setOption(ExtendedSocketOptions.TCP_QUICKACK, false);
        }
        inet.connect(address, Math.toIntExact(Math.min(timeoutMs, Integer.MAX_VALUE)));
        describe(inet.getLocalSocketAddress(), address);
        use(inet);
    }

    private void describe(@Nullable SocketAddress local, InetSocketAddress remote) {
        facts.open(
                Addresses.ipOf(local),
                Addresses.portOf(local),
                Addresses.ipOf(remote),
                remote.getPort(),
                1);
    }

    private void use(Socket connected) throws IOException {
        socket = connected;
        in = connected.getInputStream();
        out = connected.getOutputStream();
    }

    StreamConnection facts() {
        return facts;
    }

    /** Whether TLS agreed on HTTP/2. */
    boolean agreedOnHttp2() {
        return socket instanceof SSLSocket tls && "h2".equals(tls.getApplicationProtocol());
    }

    /** Bounds the waits from now on. */
    void allow(long timeoutMs) {
        leftNs = TimeUnit.MILLISECONDS.toNanos(timeoutMs);
    }

    /** Opens it, allows a time, and sends what goes before TLS. */
    interface Beginning {
        void run() throws CheckFailure;
    }

    /**
     * Begins once the hello is made, and speaks TLS from then on.
     *
     * @throws CheckFailure that of the beginning, L6RSP or L6TOUT
     */
    void startTls(
            Beginning beginning, CheckTls settings, @Nullable String serverName, List<String> alpn)
            throws CheckFailure {
        LateSocket late = new LateSocket(CheckPlan.ownPort(target), () -> begun(beginning));
        try {
            SSLSocket tls = settings.over(late, hostOf(target), serverName);
            SSLParameters parameters = tls.getSSLParameters();
            parameters.setApplicationProtocols(alpn.toArray(String[]::new));
            tls.setSSLParameters(parameters);
            tls.startHandshake();
            use(tls);
            facts.tls(TlsSessionFacts.of(tls));
        } catch (SocketTimeoutException e) {
            throw new CheckFailure(CheckStatus.L6_TIMEOUT, "");
        } catch (IOException e) {
            CheckFailure before = late.failure();
            throw before != null
                    ? before
                    : new CheckFailure(CheckStatus.L6_RESPONSE, TlsFailure.of(e).text());
        }
    }

    private Socket begun(Beginning beginning) throws CheckFailure {
        beginning.run();
        Socket plain = Check.present(socket, "open connection");
        try {
            plain.setSoTimeout(remainingMs());
            return plain;
        } catch (IOException e) {
            throw new CheckFailure(CheckStatus.SOCKET_ERROR, words(e));
        }
    }

    /**
     * Sends all of it.
     *
     * @throws CheckFailure SOCKERR or L7TOUT
     */
    void send(byte[] data) throws CheckFailure {
        try {
            Check.present(socket, "open connection").setSoTimeout(remainingMs());
            OutputStream plain = Check.present(out, "open connection");
            plain.write(data);
            plain.flush();
        } catch (SocketTimeoutException late) {
            throw new CheckFailure(CheckStatus.L7_TIMEOUT, "");
        } catch (IOException e) {
            throw new CheckFailure(CheckStatus.SOCKET_ERROR, words(e));
        }
    }

    /**
     * Reads what there is, waiting for at least one octet.
     *
     * @return octets read, -1 at the end of the stream
     * @throws SocketTimeoutException when the deadline comes first
     */
    int read(byte[] into, int offset) throws IOException {

        Check.present(socket, "open connection").setSoTimeout(remainingMs());
        long startNs = System.nanoTime();
        try {
            return Check.present(in, "open connection").read(into, offset, into.length - offset);
        } finally {
            leftNs -= System.nanoTime() - startNs;
        }
    }

    private int remainingMs() throws SocketTimeoutException {
        long leftMs = TimeUnit.NANOSECONDS.toMillis(leftNs);
        if (leftMs <= 0) {
            throw new SocketTimeoutException("deadline passed");
        }
        return Math.toIntExact(Math.min(leftMs, Integer.MAX_VALUE));
    }

    @Override
    public void close() {
        if (socket != null) {
            closeQuietly(socket);
        }
    }

    private static void closeQuietly(Socket open) {
        try (open) {
            // The JDK's TLS would wait for the server's own farewell for as long as for an answer.
            open.setSoTimeout(1);
        } catch (IOException e) {
            // The check is decided; a connection that will not close changes nothing.
        }
    }

    private static String hostOf(EndpointSpec endpoint) {
        return switch (endpoint) {
            case EndpointSpec.Inet(IpAddress address, int _) ->
                    address == null ? "" : address.toString();
            case EndpointSpec.Host(String name, int _) -> name;
            case EndpointSpec.Unix _, EndpointSpec.AbstractUnix _, EndpointSpec.Descriptor _ -> "";
        };
    }

    /** The system's words: "Connection refused", "Connection reset by peer". */
    static String words(IOException e) {
        if (e instanceof SSLException) {
            return "SSL fatal error";
        }
        if (e instanceof EOFException || e.getMessage() == null) {
            return "Connection closed";
        }
        // The JDK shortens this one.
        return e.getMessage().equals("Connection reset")
                ? "Connection reset by peer"
                : e.getMessage();
    }
}
