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

/** Handler for one peer connection. Performs the handshake and then delegates to a {@link PeerSession}. */
final class PeerConnection extends ByteToMessageDecoder {

    /** Fits a host name of up to 255 bytes and a process id. */
    private static final int MAX_LINE = 512;

    /** Owner of the connection. Its methods are called on the connection's event loop. */
    interface Host {
        /** Handles an incoming hello message. Returns the response status, or null to close without one. Must call {@link PeerConnection#begin} before returning SUCCESS. */
        @Nullable Status greeted(PeerConnection connection, Greeting greeting);

        /** Handles the response to the local hello message. Must call {@link PeerConnection#begin} on SUCCESS. */
        void answered(PeerConnection connection, @Nullable Status status);

        void heard(PeerConnection connection, PeerMessage message);

        void faulty(PeerConnection connection, PeerFault fault);

        /** Returns the monotonic time in milliseconds. */
        long nowMs();

        void ended(PeerConnection connection);
    }

    private final Host host;
    private final @Nullable Greeting greeting;
    private final List<String> lines = new ArrayList<>();
    private @Nullable ChannelHandlerContext context;
    private @Nullable PeerSession session;
    private boolean closed;

    /** Creates the handler. @param greeting the hello message to send, or null to wait for the peer's */
    PeerConnection(Host host, @Nullable Greeting greeting) {
        this.host = host;
        this.greeting = greeting;
    }

    /** Hands all further traffic to the session. */
    void begin(PeerSession speaking) {
        session = speaking;
    }

    /** Reports that connecting failed. */
    void failed() {
        host.ended(this);
    }

    /** Returns whether the hello message has been sent but not answered. */
    boolean awaitsAnswer() {
        return greeting != null && session == null && context != null;
    }

    /** Sends the session's pending messages for as long as the channel is writable. */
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
            // Abandoned while connecting. Sending the hello would make the peer drop its active
            // connection.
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
            throw PeerFault.malformed("hello message line is too long");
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
        // Treat a failure like a close; the owner reconnects.
        ChannelFuture _ = open.close();
    }
}
