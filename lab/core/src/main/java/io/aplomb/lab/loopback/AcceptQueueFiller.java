package io.aplomb.lab.loopback;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;

/**
 * Fills the accept queues of a suspended program, so that further connection attempts time out as
 * if its cable were unplugged.
 */
public final class AcceptQueueFiller implements Closeable {
    /** Loopback connections complete at once unless the host is busy. */
    private static final int CONNECT_TIMEOUT_MS = 100;

    /** This many consecutive timeouts mean that the queue is full. */
    private static final int TIMEOUTS_WHEN_FULL = 3;

    /** The default queue limit on Linux is 4096 (net.core.somaxconn). */
    private static final int MAX_CONNECTIONS = 5_000;

    private final List<Socket> connections = new ArrayList<>();

    private AcceptQueueFiller() {}

    /** Fills the accept queues at these addresses, skipping those without a listener. */
    public static AcceptQueueFiller at(List<InetSocketAddress> addresses) throws IOException {
        AcceptQueueFiller filler = new AcceptQueueFiller();
        for (InetSocketAddress address : addresses) {
            filler.fill(address);
        }
        return filler;
    }

    private void fill(InetSocketAddress address) throws IOException {
        int timeouts = 0;
        for (int count = 0; count < MAX_CONNECTIONS && timeouts < TIMEOUTS_WHEN_FULL; count++) {
            Socket socket = new Socket();
            try {
                // Reset on close, so that the program does not see the connection as a client.
                socket.setSoLinger(true, 0);
                socket.connect(address, CONNECT_TIMEOUT_MS);
                connections.add(socket);
                timeouts = 0;
            } catch (SocketTimeoutException full) {
                socket.close();
                timeouts++;
            } catch (IOException refused) {
                socket.close();
                return;
            }
        }
    }

    @Override
    public void close() throws IOException {
        for (Socket connection : connections) {
            connection.close();
        }
    }
}
