package io.aplomb.balancer.routing.peers;

import io.aplomb.balancer.routing.peers.Greeting.Status;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One connection with a peer: the greeting, then what its {@link PeerSession} says. */
final class PeerConnection extends ByteToMessageDecoder {

    /** Names of hosts have at most 255 octets, and there is a pid. */
    private static final int MAX_LINE = 512;

    /** Who knows the peers. Called on the loop of the connection. */
    interface Host {
        /**
         * Somebody calls: the answer, with {@link PeerConnection#begin} called before SUCCESS; null
         * to hang up without one.
         */
        @Nullable Status greeted(PeerConnection connection, Greeting greeting);

        /** Who was called has answered; with SUCCESS {@link PeerConnection#begin} is called. */
        void answered(PeerConnection connection, @Nullable Status status);

        void heard(PeerConnection connection, PeerMessage message);

        void faulty(PeerConnection connection, PeerFault fault);

        /** A time in milliseconds that never goes back. */
        long nowMs();

        void ended(PeerConnection connection);
    }

    private final Host host;
    private final @Nullable Greeting greeting;
    private final List<String> lines = new ArrayList<>();
    private @Nullable ChannelHandlerContext context;
    private @Nullable PeerSession session;
    private boolean closed;

    /**
     * @param greeting what to begin with; null to wait for the other side's
     */
    PeerConnection(Host host, @Nullable Greeting greeting) {
        this.host = host;
        this.greeting = greeting;
    }

    /** From now on the session speaks. */
    void begin(PeerSession speaking) {
        session = speaking;
    }

    /** There is no connection. */
    void failed() {
        host.ended(this);
    }

    /** Whether the greeting was said, and is not answered yet. */
    boolean awaitsAnswer() {
        return greeting != null && session == null && context != null;
    }

    /** Says what there is to say, as far as the peer takes it. */
    void say() {
        ChannelHandlerContext open = context;
        PeerSession speaking = session;
        if (open == null || speaking == null) {
            return;
        }
        boolean more = true;
        while (more && open.channel().isWritable()) {
            ByteBuf out = open.alloc().buffer();
            more = speaking.say(out);
            if (out.isReadable()) {
                write(open, out);
            } else {
                out.release();
            }
        }
    }

    void say(PeerMessage.Control message) {
        if (context != null) {
            ByteBuf out = context.alloc().buffer();
            MessageWriter.write(out, message);
            write(context, out);
        }
    }

    void close() {
        closed = true;
        if (context != null) {
            ChannelFuture _ = context.close();
        }
    }

    void closeUnlessGreeted() {
        if (session == null) {
            close();
        }
    }

    private static void write(ChannelHandlerContext open, ByteBuf out) {
        ChannelFuture _ =
                open.writeAndFlush(out).addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
    }

    private void writeLast(ChannelHandlerContext open, ByteBuf out) {
        closed = true;
        ChannelFuture _ = open.writeAndFlush(out).addListener(ChannelFutureListener.CLOSE);
    }

    @Override
    public void channelActive(ChannelHandlerContext opened) {
        context = opened;
        if (closed) {
            // Given up while it connected. Its greeting would make the peer drop the connection in
            // use.
            close();
        } else if (greeting != null) {
            write(opened, line(opened, greeting.text()));
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext open) {
        say();
    }

    @Override
    protected void decode(ChannelHandlerContext open, ByteBuf in, List<Object> out) {
        if (closed) {
            in.skipBytes(in.readableBytes());
            return;
        }
        try {
            PeerSession speaking = session;
            if (speaking == null) {
                readLine(open, in);
                return;
            }
            PeerMessage message = MessageReader.next(in);
            if (message != null) {
                speaking.hear(message, host.nowMs());
                host.heard(this, message);
            }
        } catch (PeerFault fault) {
            in.skipBytes(in.readableBytes());
            host.faulty(this, fault);
            ByteBuf complaint = open.alloc().buffer();
            MessageWriter.write(complaint, fault.complaint());
            writeLast(open, complaint);
        }
    }

    private void readLine(ChannelHandlerContext open, ByteBuf in) throws PeerFault {
        int length = in.bytesBefore((byte) '\n');
        if (length > MAX_LINE || (length < 0 && in.readableBytes() > MAX_LINE)) {
            throw PeerFault.malformed("a greeting with long lines");
        }
        if (length < 0) {
            return;
        }
        String line = in.readString(length, StandardCharsets.ISO_8859_1).stripTrailing();
        in.skipBytes(1);
        if (greeting != null) {
            host.answered(this, Status.ofLine(line));
            if (session == null) {
                close();
            }
            return;
        }
        lines.add(line);
        Status complaint = Greeting.complaint(lines);
        if (complaint != null) {
            in.skipBytes(in.readableBytes());
            answer(open, complaint);
        } else if (lines.size() == Greeting.LINES) {
            answer(open, host.greeted(this, Greeting.of(lines)));
        }
    }

    private void answer(ChannelHandlerContext open, @Nullable Status status) {
        if (status == null) {
            close();
        } else if (status == Status.SUCCESS) {
            write(open, line(open, status.line()));
        } else {
            writeLast(open, line(open, status.line()));
        }
    }

    private static ByteBuf line(ChannelHandlerContext open, String text) {
        ByteBuf out = open.alloc().buffer();
        out.writeCharSequence(text, StandardCharsets.ISO_8859_1);
        return out;
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext open) throws Exception {
        super.channelReadComplete(open);
        say();
    }

    @Override
    public void channelInactive(ChannelHandlerContext open) throws Exception {
        super.channelInactive(open);
        host.ended(this);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext open, Throwable cause) {
        // A connection that fails is one that ended: it is made again.
        ChannelFuture _ = open.close();
    }
}
