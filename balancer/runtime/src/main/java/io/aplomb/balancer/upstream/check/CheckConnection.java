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
import io.aplomb.linux.SystemError;
import java.io.EOFException;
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
 * The connection of one check. All waits share the most recently set timeout, and failures are
 * reported by protocol layer. Confined to the check's thread.
 */
final class CheckConnection implements AutoCloseable {

    private final EndpointSpec target;
    private final ConnectOptions route;
    private @Nullable Socket socket;
    private final CloseMode closeMode;
    private final StreamConnection facts = new StreamConnection();
    private @Nullable InputStream in;
    private @Nullable OutputStream out;

    /**
     * Remaining timeout. Only waiting for the server consumes it, so slow local code after startup
     * does not fail a check.
     */
    private long remainingNs;

    /** Ways to close the connection. */
    enum CloseMode {
        /** An orderly close, for servers that report resets as errors. */
        CLOSE,
        /** A reset, which leaves no socket in TIME_WAIT. */
        RESET,
        /**
         * A reset instead of the handshake's final ACK, so the server application never sees the
         * connection.
         */
        EARLY_RESET
    }

    /** Creates an unopened connection. */
    CheckConnection(EndpointSpec target, ConnectOptions route, CloseMode closeMode) {
        this.route = route;
        this.closeMode = closeMode;
        this.target = target;
    }

    /**
     * Connects to the target.
     *
     * @param dialer handles connections that the JDK's sockets do not support
     * @throws CheckFailure with status L4CON, L4TOUT or SOCKERR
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
     * Classifies a connect error as HAProxy does, distinguishing a refusal from local failures and
     * SOCKS errors.
     */
    private static CheckFailure notConnected(EndpointSpec target, IOException failure) {
        String reason = errorText(failure);
        String general = "General socket error (" + reason + ")";
        if (target instanceof EndpointSpec.Unix || target instanceof EndpointSpec.AbstractUnix) {
            return new CheckFailure(CheckStatus.SOCKET_ERROR, general);
        }
        return new CheckFailure(
                reason.startsWith("SOCKS4") ? CheckStatus.SOCKET_ERROR : CheckStatus.L4_CONNECTION,
                SystemError.ENETUNREACH.matches(failure) ? general : reason);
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
                            closeMode != CloseMode.CLOSE,
                            timeoutMs);
            use(new StreamSocket(stream));
            describe(stream.localAddress(), address);
            return;
        }
        // Without NO_PROXY, the JDK first looks for a SOCKS proxy, which consumes part of the
        // timeout.
        Socket inet = new Socket(Proxy.NO_PROXY);
        socket = inet;
        inet.setTcpNoDelay(true);
        inet.setSoLinger(closeMode != CloseMode.CLOSE, 0);
        if (closeMode == CloseMode.EARLY_RESET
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

    CloseMode closeMode() {
        return closeMode;
    }

    StreamConnection facts() {
        return facts;
    }

    /** Returns whether ALPN selected HTTP/2. */
    boolean negotiatedHttp2() {
        return socket instanceof SSLSocket tls && "h2".equals(tls.getApplicationProtocol());
    }

    /** Sets the total timeout for all subsequent waits. */
    void resetTimeout(long timeoutMs) {
        remainingNs = TimeUnit.MILLISECONDS.toNanos(timeoutMs);
    }

    /** Action that opens the connection, sets its timeout and sends any data that precedes TLS. */
    interface Setup {
        void run() throws CheckFailure;
    }

    /**
     * Performs the TLS handshake, running the setup action only once the ClientHello is ready.
     *
     * @throws CheckFailure if the setup fails, or with status L6RSP or L6TOUT
     */
    void startTls(Setup setup, CheckTls settings, @Nullable String serverName, List<String> alpn)
            throws CheckFailure {
        LazySocket late = new LazySocket(target.port(), () -> runSetup(setup));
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

    private Socket runSetup(Setup setup) throws CheckFailure {
        setup.run();
        Socket plain = Check.present(socket, "open connection");
        try {
            plain.setSoTimeout(remainingMs());
            return plain;
        } catch (IOException e) {
            throw new CheckFailure(CheckStatus.SOCKET_ERROR, errorText(e));
        }
    }

    /**
     * Sends all the data.
     *
     * @throws CheckFailure with status SOCKERR or L7TOUT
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
            throw new CheckFailure(CheckStatus.SOCKET_ERROR, errorText(e));
        }
    }

    /**
     * Reads the available data, waiting for at least one byte.
     *
     * @return the number of bytes read, or -1 at end of stream
     * @throws SocketTimeoutException if the timeout expires first
     */
    int read(byte[] into, int offset) throws IOException {

        Check.present(socket, "open connection").setSoTimeout(remainingMs());
        long startNs = System.nanoTime();
        try {
            return Check.present(in, "open connection").read(into, offset, into.length - offset);
        } finally {
            remainingNs -= System.nanoTime() - startNs;
        }
    }

    private int remainingMs() throws SocketTimeoutException {
        long leftMs = TimeUnit.NANOSECONDS.toMillis(remainingNs);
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
            // Otherwise the JDK waits the full read timeout for the server's close_notify.
            open.setSoTimeout(1);
        } catch (IOException e) {
            // The result is already known, so a failure to close does not matter.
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

    /** Returns the error text in the operating system's wording, such as "Connection refused". */
    static String errorText(IOException e) {
        if (e instanceof SSLException) {
            return "SSL fatal error";
        }
        if (e instanceof EOFException || e.getMessage() == null) {
            return "Connection closed";
        }
        return SystemError.reason(e);
    }
}
