package io.aplomb.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;

/** Opens client connections to the system under test. */
public final class ScriptedClient {

    private ScriptedClient() {}

    /**
     * Connects. If the peer accepts and resets the connection before connect returns, the result is
     * a connection at end of stream.
     */
    public static Wire connect(SocketAddress address) {
        return connect(new Socket(), address);
    }

    /** Connects using the caller's socket, such as a TLS socket. */
    public static Wire connect(Socket socket, SocketAddress address) {
        try {
            socket.connect(address, Wire.TIMEOUT_MS);
            return new Wire(socket);
        } catch (ConnectException refused) {
            throw new UncheckedIOException(refused);
        } catch (SocketException reset) {
            return Wire.ended(socket);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Connects to a port on 127.0.0.1. */
    public static Wire connect(int port) {
        return connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    }

    /** Connects to a port on 127.0.0.1 from another address in 127.0.0.0/8. */
    public static Wire connectFrom(String source, int port) {
        Socket socket = new Socket();
        try {
            socket.bind(new InetSocketAddress(source, 0));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        return connect(socket, new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    }

    /** Connects with a small receive buffer, so that the sender soon blocks. */
    public static Wire connectWithSmallWindow(int port, int receiveBufferBytes) {
        Socket socket = new Socket();
        try {
            socket.setReceiveBufferSize(receiveBufferBytes);
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return new Wire(socket);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
