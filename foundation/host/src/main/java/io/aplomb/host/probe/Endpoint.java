package io.aplomb.host.probe;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import org.jspecify.annotations.Nullable;

/**
 * Server address and connection settings of a probe.
 *
 * @param source the local address and port, or null to let the kernel choose them
 * @param timeoutMs the time limit for connecting and for each read, in milliseconds
 */
public record Endpoint(
        InetSocketAddress server, @Nullable InetSocketAddress source, int timeoutMs) {

    /** Resolves the host, which may block. An unknown host is reported when a probe connects. */
    public static Endpoint of(String host, int port, int timeoutMs) {
        return new Endpoint(new InetSocketAddress(host, port), null, timeoutMs);
    }

    /**
     * Opens a TCP connection, which the caller must close.
     *
     * @throws IOException if the connection is refused or times out
     */
    public Socket connect() throws IOException {
        Socket socket = new Socket();
        try {
            if (source != null) {
                socket.setReuseAddress(true);
                socket.bind(source);
            }
            socket.connect(server, timeoutMs);
            socket.setSoTimeout(timeoutMs);
            return socket;
        } catch (IOException | RuntimeException e) {
            socket.close();
            throw e;
        }
    }
}
