package io.aplomb.lab.loopback;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;

/** Fills the accept queues of a suspended program, so that further connection attempts time out as if its cable were unplugged. */
public final class FullQueues implements Closeable {
    /** Loopback connections complete at once unless the host is busy. */
    private static final int LIMIT_MS = 100;

    /** This many consecutive timeouts mean that the queue is full. */
    private static final int VAIN = 3;

    /** The default queue limit on Linux is 4096 (net.core.somaxconn). */
    private static final int MOST = 5_000;

    private final List<Socket> connections = new ArrayList<>();

    private FullQueues() {}

    /** Fills the accept queues at these addresses, skipping those without a listener. */
    public static FullQueues at(List<InetSocketAddress> places) throws IOException {
        FullQueues all = new FullQueues();
        for (InetSocketAddress place : places) {
            all.fill(place);
        }
        return all;
    }

    private void fill(InetSocketAddress place) throws IOException {
        int vain = 0;
        for (int count = 0; count < MOST && vain < VAIN; count++) {
            Socket socket = new Socket();
            try {
                // Reset on close, so that the program does not see the connection as a client.
                socket.setSoLinger(true, 0);
                socket.connect(place, LIMIT_MS);
                connections.add(socket);
                vain = 0;
            } catch (SocketTimeoutException full) {
                socket.close();
                vain++;
            } catch (IOException nobody) {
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
