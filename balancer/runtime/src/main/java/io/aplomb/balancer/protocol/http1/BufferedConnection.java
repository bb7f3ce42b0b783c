package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.listener.EndOfOutput;
import io.aplomb.balancer.listener.InputBuffers;
import io.aplomb.balancer.netty.Output;
import io.aplomb.balancer.state.Counter;
import io.aplomb.balancer.transport.Loop;
import io.aplomb.base.Check;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The byte level of a {@link ClientConnection}: unprocessed input, paused reading, and output. It
 * is a superclass so that an idle connection needs no further object. Confined to one event loop.
 */
abstract class BufferedConnection extends ChannelInboundHandlerAdapter {
    final Loop loop;

    private @Nullable Output output;
    private @Nullable ByteBuf input;
    private boolean inputEnded;
    private boolean reading = true;

    BufferedConnection(Loop loop) {
        this.loop = loop;
    }

    abstract boolean isClosed();

    /** Adds the size of a message to a byte counter. */
    abstract void count(Counter counter, Object message);

    /** Called when the handler has been added to a pipeline. */
    void attach(ChannelHandlerContext context) {
        output = new Output(context);
    }

    boolean isAttached() {
        return output != null;
    }

    /** Takes ownership of received bytes, if there are any. */
    void append(@Nullable ByteBuf bytes) {
        if (bytes != null) {
            input = InputBuffers.append(input, bytes);
        }
    }

    /** Hands the unprocessed input over to the caller. */
    @Nullable ByteBuf takeInput() {
        ByteBuf taken = input;
        input = null;
        return taken;
    }

    void markInputEnded() {
        inputEnded = true;
    }

    boolean isReading() {
        return reading;
    }

    @Nullable ByteBuf input() {
        return input;
    }

    boolean inputEnded() {
        return inputEnded;
    }

    int bufferedBytes() {
        return input == null ? 0 : input.readableBytes();
    }

    void releaseConsumedInput() {
        if (input != null && !input.isReadable()) {
            input.release();
            input = null;
        }
    }

    void pauseReading() {
        if (reading) {
            reading = false;
            channel().config().setAutoRead(false);
        }
    }

    void resumeReading() {
        if (!reading && !isClosed()) {
            reading = true;
            channel().config().setAutoRead(true);
        }
    }

    void dropInput() {
        if (input != null) {
            input.release();
            input = null;
        }
    }

    Channel channel() {
        return output().channel();
    }

    Output output() {
        return Check.present(output, "pipeline");
    }

    ChannelHandlerContext context() {
        return output().context();
    }

    boolean isWritable() {
        return channel().isWritable();
    }

    /** Returns the number of bytes written but not yet accepted by the kernel. */
    long pendingBytes() {
        return output().unsentBytes();
    }

    void write(Object message) {
        count(Counter.H1_BYTES_OUT, message);
        output().write(message, loop.flushes());
    }

    void flush() {
        output().flushSoon(loop.flushes());
    }

    /** Shuts down the output after pending writes. The client may continue sending. */
    void finishSending() {
        afterFlush(EndOfOutput::send);
    }

    void afterFlush(Consumer<Channel> action) {
        ChannelFuture last = context().writeAndFlush(Unpooled.EMPTY_BUFFER);
        last.addListener(_ -> action.accept(last.channel()));
    }
}
