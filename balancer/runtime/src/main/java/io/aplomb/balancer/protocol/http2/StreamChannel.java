package io.aplomb.balancer.protocol.http2;

import io.aplomb.balancer.listener.EndOfOutput;
import io.aplomb.balancer.transport.VirtualChannel;
import io.aplomb.base.Check;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelOutboundBuffer;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * What a handler of HTTP/1.1 sees of a stream: a channel whose parent is the socket. What is
 * written waits in its outbound buffer until flow control lets it go, so that writability means
 * what it does for a socket; and while it is not read, the peer gets no credit.
 *
 * <p>Towards a client it carries one stream after the other, like a connection that is kept alive.
 */
public final class StreamChannel extends VirtualChannel {

    private final Multiplexer connection;

    private @Nullable FramedStream stream;

    private StreamChannel(Multiplexer connection, Channel socket) {
        super(socket);
        this.connection = connection;
    }

    /** A new one, registered with the connection's loop. */
    static StreamChannel open(Multiplexer connection, ChannelHandler handler) {
        Channel socket = connection.context().channel();
        StreamChannel channel = new StreamChannel(connection, socket);
        ChannelFuture _ = socket.eventLoop().register(channel);
        channel.pipeline().addLast("exchange", handler);
        return channel;
    }

    /**
     * Says that the next message written to one channel is that read from another. If both are
     * streams it then ends as it did there, which HTTP/1.1 cannot always tell: with its head, or
     * with trailers after a Content-Length.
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
     * Says that the next response has a body which the client does not get. A stream then ends with
     * the exchange, not with the head, so that the next request finds the server's connection free.
     */
    public static void skipBody(Channel channel) {
        if (channel instanceof StreamChannel own && own.stream instanceof ClientStream client) {
            client.skipBody();
        }
    }

    /**
     * After a whole response: runs a task when the server has ended the stream too, maybe with
     * trailers.
     *
     * @return false if there is nothing to wait for; the task is not run then
     */
    public static boolean awaitEnd(Channel channel, Runnable task) {
        return channel instanceof StreamChannel own
                && own.stream instanceof ServerStream server
                && server.awaitEnd(task);
    }

    /** {@code reject}: if the channel is a client's stream, its close ends the whole connection. */
    public static void rejectOnClose(Channel channel) {
        if (channel instanceof StreamChannel own && own.stream instanceof ClientStream client) {
            client.rejectOnClose();
        }
    }

    /** Whether it is a stream that its server says it has not acted on (RFC 9113 section 8.7). */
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
        unsafe().flush();
    }

    /** Ends the handler's work here and now; of a close alone it would hear in a later task. */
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
            server.begin(request);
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
            // Netty would pass it off as a broken connection.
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

    /** An everyday event, which needs no stack trace. */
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
