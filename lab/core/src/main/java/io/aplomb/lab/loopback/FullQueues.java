package io.aplomb.lab.loopback;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;

/**
 * Connections that nobody takes, so many that a listening program has room for no other: whoever
 * connects gets no answer, as from behind a pulled cable. For programs that stand still.
 */
public final class FullQueues implements Closeable {
    /** The kernel makes a connection on loopback at once, or when a busy computer lets it. */
    private static final int LIMIT_MS = 100;

    /** So often in a row is no chance: there is no room left. */
    private static final int VAIN = 3;

    /** Linux gives room for 4096 (net.core.somaxconn) unless somebody wants more. */
    private static final int MOST = 5_000;

    private final List<Socket> connections = new ArrayList<>();

    private FullQueues() {}

    /** Fills the queues of these places; where nobody listens there is none. */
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
                // When it is closed it is gone: the program does not take it for a client.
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
