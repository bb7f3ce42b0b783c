package io.aplomb.balancer.routing.peers;

import io.aplomb.balancer.routing.peers.HelloMessage.Status;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Handler for one peer connection. Performs the handshake and then delegates to a {@link
 * PeerSession}.
 */
final class PeerConnection extends ByteToMessageDecoder {

    /** Fits a host name of up to 255 bytes and a process id. */
    private static final int MAX_LINE = 512;

    /** Owner of the connection. Its methods are called on the connection's event loop. */
    interface Owner {
        /**
         * Handles an incoming hello message. Returns the response status, or null to close without
         * one. Must call {@link PeerConnection#startSession} before returning SUCCESS.
         */
        @Nullable Status onHello(PeerConnection connection, HelloMessage hello);

        /**
         * Handles the response to the local hello message. Must call {@link
         * PeerConnection#startSession} on SUCCESS.
         */
        void onStatus(PeerConnection connection, @Nullable Status status);

        void onMessage(PeerConnection connection, PeerMessage message);

        void onProtocolError(PeerConnection connection, PeerProtocolException violation);

        /** Returns the monotonic time in milliseconds. */
        long nowMs();

        void onClosed(PeerConnection connection);
    }

    private final Owner owner;
    private final @Nullable HelloMessage hello;
    private final List<String> lines = new ArrayList<>();
    private @Nullable ChannelHandlerContext context;
    private @Nullable PeerSession session;
    private boolean closed;

    /**
     * Creates the handler.
     *
     * @param hello the hello message to send, or null to wait for the peer's
     */
    PeerConnection(Owner owner, @Nullable HelloMessage hello) {
        this.owner = owner;
        this.hello = hello;
    }

    /** Hands all further traffic to the session. */
    void startSession(PeerSession active) {
        session = active;
    }

    /** Reports that connecting failed. */
    void failed() {
        owner.onClosed(this);
    }

    /** Returns whether the hello message has been sent but not answered. */
    boolean awaitsStatus() {
        return hello != null && session == null && context != null;
    }

    /** Sends the session's pending messages for as long as the channel is writable. */
    void send() {
        ChannelHandlerContext open = context;
        PeerSession active = session;
        if (open == null || active == null) {
            return;
        }
        boolean more = true;
        while (more && open.channel().isWritable()) {
            ByteBuf out = open.alloc().buffer();
            more = active.writePending(out);
            if (out.isReadable()) {
                write(open, out);
            } else {
                out.release();
            }
        }
    }

    void send(PeerMessage.Control message) {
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

    void closeUnlessEstablished() {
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
        } else if (hello != null) {
            write(opened, line(opened, hello.text()));
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext open) {
        send();
    }

    @Override
    protected void decode(ChannelHandlerContext open, ByteBuf in, List<Object> out) {
        if (closed) {
            in.skipBytes(in.readableBytes());
            return;
        }
        try {
            PeerSession active = session;
            if (active == null) {
                readLine(open, in);
                return;
            }
            PeerMessage message = MessageReader.next(in);
            if (message != null) {
                active.receive(message, owner.nowMs());
                owner.onMessage(this, message);
            }
        } catch (PeerProtocolException violation) {
            in.skipBytes(in.readableBytes());
            owner.onProtocolError(this, violation);
            ByteBuf error = open.alloc().buffer();
            MessageWriter.write(error, violation.errorMessage());
            writeLast(open, error);
        }
    }

    private void readLine(ChannelHandlerContext open, ByteBuf in) throws PeerProtocolException {
        int length = in.bytesBefore((byte) '\n');
        if (length > MAX_LINE || (length < 0 && in.readableBytes() > MAX_LINE)) {
            throw PeerProtocolException.malformed("hello message line is too long");
        }
        if (length < 0) {
            return;
        }
        String line = in.readString(length, StandardCharsets.ISO_8859_1).stripTrailing();
        in.skipBytes(1);
        if (hello != null) {
            owner.onStatus(this, Status.ofLine(line));
            if (session == null) {
                close();
            }
            return;
        }
        lines.add(line);
        Status error = HelloMessage.validate(lines);
        if (error != null) {
            in.skipBytes(in.readableBytes());
            respond(open, error);
        } else if (lines.size() == HelloMessage.LINES) {
            respond(open, owner.onHello(this, HelloMessage.of(lines)));
        }
    }

    private void respond(ChannelHandlerContext open, @Nullable Status status) {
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
        send();
    }

    @Override
    public void channelInactive(ChannelHandlerContext open) throws Exception {
        super.channelInactive(open);
        owner.onClosed(this);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext open, Throwable cause) {
        // Treat a failure like a close; the owner reconnects.
        ChannelFuture _ = open.close();
    }
}
