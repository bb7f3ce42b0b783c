package io.aplomb.balancer.transport;

import io.aplomb.linux.SplicePipe;
import io.aplomb.linux.SystemCallException;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.epoll.EpollSocketChannel;
import java.util.Objects;

/**
 * Forwards one direction of a session inside the kernel. Whatever it does not take (the end of the
 * input, errors, bytes for which there is no pipe) Netty reads as usual. While a pipe waits for the
 * receiver, the receiver's channel is not writable: so a direction holds one pipe at most, and back
 * pressure is that of copied bytes. On the loop of both channels.
 */
public final class Splicer {

    /** Our bit among a channel's reasons not to be writable; Netty's shapers have 1 to 3. */
    private static final int PIPE_WAITS = 4;

    /** The session whose bytes they are. */
    public interface Owner {
        /** Whether the next bytes may pass unseen: none that came before them is held back. */
        boolean maySplice();

        /** Bytes were forwarded; 0 when the receiver is not writable, and reading has to pause. */
        void spliced(int bytes);

        /** How many of the next bytes may pass so; asked after {@link #maySplice}. */
        default long mostBytes() {
            return Long.MAX_VALUE;
        }

        /** Whether it will never splice again, though the connection may go on. */
        default boolean isOver() {
            return false;
        }
    }

    private final Pipes.Pool pool;
    private final Channel from;
    private final Channel to;
    private final Output output;
    private final Owner owner;

    private Splicer(Pipes.Pool pool, Channel from, Output output, Owner owner) {
        this.pool = pool;
        this.from = from;
        this.to = output.channel();
        this.output = output;
        this.owner = owner;
    }

    /** Splices until {@code from} closes or the owner is over, if both are TCP sockets. */
    public static void start(Loop loop, Channel from, Output to, Owner owner) {
        if (isTcp(from) && isTcp(to.channel())) {
            loop.round()
                    .registrations()
                    .divert(
                            Addresses.descriptorOf(from),
                            new Splicer(loop.round().pipes(), from, to, owner));
        }
    }

    private static boolean isTcp(Channel channel) {
        return channel instanceof EpollSocketChannel && channel.isActive();
    }

    /** Whether no handler but the session's wants to see the bytes, as that of TLS does. */
    private static boolean isBare(Channel channel) {
        return Objects.equals(channel.pipeline().first(), channel.pipeline().last());
    }

    boolean isOver() {
        return owner.isOver();
    }

    /** The socket is readable; returns whether that is dealt with. */
    boolean forward() {
        if (!isBare(from) || !isBare(to) || !owner.maySplice()) {
            return false;
        }
        if (!to.isWritable()) {
            owner.spliced(0);
            return true;
        }
        SplicePipe pipe = pool.take();
        if (pipe == null) {
            return false;
        }
        int bytes;
        try {
            bytes = pipe.fill(Addresses.descriptorOf(from), owner.mostBytes());
        } catch (SystemCallException broken) {
            // A socket tells its error once: a read after this would take it for an orderly end.
            pool.giveBack(pipe);
            from.pipeline().fireExceptionCaught(broken);
            return true;
        }
        if (bytes == 0) {
            pool.giveBack(pipe);
            return false;
        }
        owner.spliced(bytes);
        send(pipe);
        return true;
    }

    private void send(SplicePipe pipe) {
        ChannelFuture sent =
                output.context()
                        .writeAndFlush(new PipedBytes(pool, pipe, Addresses.descriptorOf(to)));
        if (!sent.isSuccess()) {
            writable(false);
            sent.addListener(
                    _ -> {
                        if (sent.isSuccess()) {
                            writable(true);
                        } else if (to.isOpen()) {
                            to.pipeline().fireExceptionCaught(Connections.causeOf(sent));
                        }
                    });
        }
    }

    private void writable(boolean writable) {
        ChannelOutboundBuffer queue = to.unsafe().outboundBuffer();
        if (queue != null) {
            queue.setUserDefinedWritability(PIPE_WAITS, writable);
        }
    }
}
