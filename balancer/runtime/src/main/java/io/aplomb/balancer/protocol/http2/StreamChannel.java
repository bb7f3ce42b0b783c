package io.aplomb.balancer.protocol.http2;

import io.aplomb.balancer.listener.EndOfOutput;
import io.aplomb.balancer.netty.VirtualChannel;
import io.aplomb.base.Check;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelOutboundBuffer;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Channel that presents an HTTP/2 stream to an HTTP/1.1 handler; its parent is the socket. Writes
 * wait in its outbound buffer until flow control allows them, so writability has the same meaning
 * as for a socket. While reading is paused, the peer gets no window credit.
 *
 * <p>On the client side, it carries successive streams, like a keep-alive connection. Confined to
 * one event loop.
 */
public final class StreamChannel extends VirtualChannel {

    private final Multiplexer connection;

    private @Nullable FramedStream stream;

    private StreamChannel(Multiplexer connection, Channel socket) {
        super(socket);
        this.connection = connection;
    }

    /** Creates a channel and registers it with the connection's loop. */
    static StreamChannel open(Multiplexer connection, ChannelHandler handler) {
        Channel socket = connection.context().channel();
        StreamChannel channel = new StreamChannel(connection, socket);
        ChannelFuture _ = socket.eventLoop().register(channel);
        channel.pipeline().addLast("exchange", handler);
        return channel;
    }

    /**
     * Declares that the next message written to {@code to} is the one read from {@code from}. If
     * both are streams, the message then ends as it did at the source, which HTTP/1.1 cannot always
     * express: with its head, or with trailers after a Content-Length.
     */
    public static void relay(Channel from, Channel to) {
        if (from instanceof StreamChannel source
                && source.stream != null
                && to instanceof StreamChannel sink
                && sink.stream != null) {
            sink.stream.relayFrom(source.stream);
        }
    }

    /**
     * Declares that the next response has a body that the client will not receive. The stream then
     * ends with the exchange instead of the head, so that the server connection is free for the
     * next request.
     */
    public static void skipBody(Channel channel) {
        if (channel instanceof StreamChannel own && own.stream instanceof ClientStream client) {
            client.skipBody();
        }
    }

    /**
     * After a complete response, runs a task once the server has also ended the stream, possibly
     * with trailers.
     *
     * @return false if there is nothing to wait for, in which case the task does not run
     */
    public static boolean awaitEnd(Channel channel, Runnable task) {
        return channel instanceof StreamChannel own
                && own.stream instanceof ServerStream server
                && server.awaitEnd(task);
    }

    /**
     * Makes closing a client's stream close its whole connection, for the {@code reject} action.
     */
    public static void rejectOnClose(Channel channel) {
        if (channel instanceof StreamChannel own && own.stream instanceof ClientStream client) {
            client.rejectOnClose();
        }
    }

    /**
     * Returns whether the channel is a stream that the server states it did not process (RFC 9113
     * section 8.7).
     */
    public static boolean isUnprocessed(@Nullable Channel channel) {
        return channel instanceof StreamChannel own
                && own.stream != null
                && own.stream.isUnprocessed();
    }

    /** See {@link ClientStream#isDraining}. */
    boolean isDraining() {
        return stream instanceof ClientStream client && client.isDraining();
    }

    void carry(FramedStream next) {
        stream = next;
    }

    boolean isReading() {
        return isOpen() && !isPaused();
    }

    void resumeWriting() {
        flushQueued();
    }

    /** Aborts the handler synchronously. A plain close would notify it only in a later task. */
    void abort() {
        if (isOpen()) {
            pipeline().fireExceptionCaught(new Reset());
            ChannelFuture _ = close();
        }
    }

    @Override
    protected void onPauseChanged() {
        if (!isPaused()) {
            deliverLater();
        }
    }

    void deliverLater() {
        eventLoop().execute(this::deliver);
    }

    private void deliver() {
        if (stream != null) {
            stream.deliver();
            connection.writer().flushSoon();
        }
    }

    @Override
    protected Object filterOutboundMessage(Object message) {
        if (message instanceof StreamRequest request && stream instanceof ServerStream server) {
            server.sendRequest(request);
            return Unpooled.EMPTY_BUFFER;
        }
        if (message == EndOfOutput.REUSABLE && stream instanceof ClientStream client) {
            client.handlerDone();
        }
        return message;
    }

    @Override
    protected void doWrite(ChannelOutboundBuffer written) {
        FramedStream carried = Check.present(stream, "stream");
        try {
            // Sending may close the channel, which empties the buffer.
            while (isOpen() && !written.isEmpty() && carried.send(written.current())) {
                written.remove();
            }
        } catch (RuntimeException bug) {
            // Netty would report it as a broken connection.
            pipeline().fireExceptionCaught(bug);
        }
        connection.writer().flushSoon();
    }

    @Override
    protected void onClosed() {
        if (stream != null) {
            stream.channelClosed();
        }
        connection.channelClosed(this);
        connection.writer().flushSoon();
    }

    /** Exception for a stream reset, which is routine and needs no stack trace. */
    private static final class Reset extends IOException {
        Reset() {
            super("stream reset");
        }

        @Override
        public synchronized Throwable fillInStackTrace() {
            return this;
        }
    }
}
