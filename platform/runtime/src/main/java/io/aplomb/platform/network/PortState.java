package io.aplomb.platform.network;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;

/** The result of an attempt to connect to a TCP port. */
enum PortState {
    LISTENING,
    REFUSED,
    UNREACHABLE;

    private static final int TIMEOUT_MS = 2_000;

    /** Makes an attempt, which blocks for at most 2 s. */
    static PortState of(String address, int port) {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(new InetSocketAddress(address, port), TIMEOUT_MS);
            // A socket connects to itself if the kernel gives it that very port.
            return socket.getLocalPort() == port ? REFUSED : LISTENING;
        } catch (ConnectException _) {
            return REFUSED;
        } catch (IOException _) {
            return UNREACHABLE;
        }
    }
}
