package io.aplomb.databases.valkey;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/**
 * The connections that the daemon keeps open. Valkey reserves none for an administrator, so clients
 * that reach {@code maxclients} would lock the daemon out. Thread-safe.
 */
final class ReservedConnections {
    /** One each for the worker, the probe and a request, and one that a failed command may cost. */
    private static final int COUNT = 4;

    private final Path socket;
    private final BlockingQueue<ValkeyConnection> idle = new ArrayBlockingQueue<>(COUNT);
    private volatile boolean keeps;

    ReservedConnections(Path socket) {
        this.socket = socket;
    }

    /** Returns a connection that has just logged in. Closing it gives it back. */
    ValkeyConnection take(String password, Duration timeout) throws IOException {
        for (int i = 0; i < COUNT; i++) {
            ValkeyConnection known = idle.poll();
            if (known == null) {
                break;
            }
            try {
                known.setTimeout(timeout);
                // The server accepts AUTH also while it is loading, or is running a script.
                known.call("AUTH", Instance.ADMINISTRATOR, password);
                known.offerTo(this::keep);
                return known;
            } catch (IOException failed) {
                known.close();
                if (failed instanceof SocketTimeoutException) {
                    throw failed;
                }
            }
        }
        return open(password, timeout);
    }

    /** Opens the connections that are missing, as far as the server accepts them. */
    void fill(String password) {
        keeps = true;
        try {
            // Another thread may be using one.
            for (int i = idle.size(); i < COUNT - 1; i++) {
                open(password, Instance.TIMEOUT).close();
            }
        } catch (IOException _) {
            // The next call tries again.
        }
    }

    /** Closes the connections, and keeps none until the next {@link #fill}. */
    void release() {
        keeps = false;
        for (ValkeyConnection known = idle.poll(); known != null; known = idle.poll()) {
            try {
                known.close();
            } catch (IOException _) {
                // The connection is gone either way.
            }
        }
    }

    private ValkeyConnection open(String password, Duration timeout) throws IOException {
        ValkeyConnection opened =
                ValkeyConnection.open(socket, Instance.ADMINISTRATOR, password, timeout);
        opened.offerTo(this::keep);
        return opened;
    }

    private boolean keep(ValkeyConnection connection) {
        return keeps && idle.offer(connection);
    }
}
