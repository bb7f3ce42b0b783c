package io.aplomb.host.rpc;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A connection to an {@link AdminServer}, which is opened when needed. It sends a request at most
 * once, and only after a used connection has passed a test: the server may have restarted. Not
 * thread-safe.
 */
final class LocalConnection implements Closeable {
    /** As many as {@code apply} has steps in progress. */
    private static final int MAX_IDLE = 4;

    /** Short, because an idle connection counts against the server's limit. */
    private static final Duration IDLE_LIMIT = Duration.ofSeconds(10);

    /** The connections of this process. */
    static final ConnectionPool<Path, LocalConnection> POOL =
            new ConnectionPool<>(LocalConnection::new, MAX_IDLE, IDLE_LIMIT);

    private final Path socket;
    private @Nullable SocketChannel channel;

    LocalConnection(Path socket) {
        this.socket = socket;
    }

    <Q, R> R call(Operation<Q, R> operation, Q request) throws IOException {
        SocketChannel open = channel;
        if (open == null || !isUsable(open)) {
            close();
            open = AdminClient.connect(socket);
            channel = open;
        }
        return Frame.result(operation, exchange(open, Frame.call(operation, request)));
    }

    private boolean isUsable(SocketChannel open) {
        try {
            return exchange(open, Frame.call(ConnectionPool.TEST)) != null;
        } catch (IOException _) {
            return false;
        }
    }

    private @Nullable Frame exchange(SocketChannel open, Frame call) throws IOException {
        Frame answer = null;
        try {
            call.write(Channels.newOutputStream(open));
            answer = Frame.read(Channels.newInputStream(open));
            return answer;
        } finally {
            if (answer == null || !answer.endsCall()) {
                close(); // the next call must not read the rest of this one's answer
            }
        }
    }

    @Override
    public void close() throws IOException {
        SocketChannel open = channel;
        channel = null;
        if (open != null) {
            open.close();
        }
    }
}
