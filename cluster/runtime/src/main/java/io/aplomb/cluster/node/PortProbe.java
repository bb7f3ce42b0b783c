package io.aplomb.cluster.node;

import io.aplomb.cluster.path.PortChecks;
import io.aplomb.host.time.SystemClock;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import jdk.net.ExtendedSocketOptions;

/** The connections that {@link PortChecks} asks for. Thread-safe; no method blocks. */
final class PortProbe {
    private final InetSocketAddress address;
    private final PortChecks checks;

    PortProbe(String server, InetSocketAddress address) {
        this.address = address;
        this.checks = new PortChecks(server, SystemClock.nowMs());
    }

    InetSocketAddress address() {
        return address;
    }

    /** Starts an attempt if one is due, and returns the conclusion from the earlier ones. */
    synchronized PortChecks.Result poll(int timeoutMs) {
        long nowMs = SystemClock.nowMs();
        if (checks.start(nowMs)) {
            Thread.ofVirtual().start(() -> ended(nowMs, connect(address)));
        }
        return checks.result(timeoutMs, nowMs);
    }

    synchronized boolean isFailing() {
        return checks.isFailing();
    }

    private synchronized void ended(long startMs, PortChecks.Outcome outcome) {
        checks.ended(startMs, outcome);
    }

    /**
     * Resets the connection before the last packet of its handshake is sent (tcp(7), TCP_QUICKACK).
     * The server therefore starts no session, and logs no aborted one.
     */
    static PortChecks.Outcome connect(InetSocketAddress address) {
        boolean created = false;
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.setOption(ExtendedSocketOptions.TCP_QUICKACK, false);
            socket.setSoLinger(true, 0);
            created = true;
            socket.connect(address, PortChecks.CONNECT_TIMEOUT_MS);
            return PortChecks.Outcome.CONNECTED;
        } catch (SocketTimeoutException _) {
            return PortChecks.Outcome.TIMED_OUT;
        } catch (IOException failure) {
            return created && !(failure instanceof BindException)
                    ? PortChecks.Outcome.REFUSED
                    : PortChecks.Outcome.NOT_SENT;
        }
    }
}
