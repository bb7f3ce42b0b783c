package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.model.Buffering;
import io.aplomb.balancer.routing.stream.Stream;
import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/**
 * The part of a response that a {@link ServerConnection} has read while the client was not ready
 * for it ({@code proxy_buffering}, {@code set-buffering}). The connection receives it later,
 * followed by its own end if that has occurred. Confined to one event loop.
 */
final class ReadAhead {
    /**
     * A client must take one piece, and half of what the kernel holds, within its timeout. In one
     * minute, that is 1.6 kB per second.
     */
    private static final int PIECE_BYTES = 64 << 10;

    private final ServerConnection connection;
    private final Spool spool;
    private @Nullable Runnable end;
    private boolean holding;
    private boolean closed;

    ReadAhead(ServerConnection connection, Buffering limits, Stream stream) {
        this.connection = connection;
        this.spool =
                BufferingPolicy.spool(
                        connection.loop(), limits, stream, "reading upstream", this::deliver);
    }

    /** Keeps back further input until {@link #resume}. */
    void hold() {
        holding = true;
    }

    void resume() {
        holding = false;
        if (!isEmpty()) {
            connection.loop().execute(this::deliver);
        }
    }

    /** Takes ownership of received bytes, unless the connection can use them now. */
    boolean takes(ByteBuf bytes) {
        if (!holding && spool.isRead()) {
            return false;
        }
        spool.add(bytes);
        connection.read(!spool.isFull());
        return true;
    }

    /** Takes the action for the end of the input, unless the connection can run it now. */
    boolean defers(Runnable action) {
        if (!holding && spool.isRead()) {
            return false;
        }
        end = end == null ? action : end;
        return true;
    }

    /** Returns whether neither data nor the end of the input is waiting. */
    boolean isEmpty() {
        return spool.isRead() && end == null;
    }

    void close() {
        closed = true;
        spool.close();
    }

    private void deliver() {
        if (closed) {
            return;
        }
        ByteBuf piece = holding ? null : spool.read(PIECE_BYTES);
        spool.discardRead();
        connection.read(!spool.isFull());
        Runnable last = end;
        if (piece != null) {
            connection.deliver(piece);
        } else if (spool.isUnreadable()) {
            connection.lostInput();
        } else if (last != null && !holding && spool.isRead()) {
            end = null;
            last.run();
        }
    }
}
