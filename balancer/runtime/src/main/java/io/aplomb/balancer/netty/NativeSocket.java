package io.aplomb.balancer.netty;

import io.netty.channel.Channel;
import io.netty.channel.unix.Socket;
import io.netty.channel.unix.UnixChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;

/**
 * System calls on a socket descriptor that bypass any channel, made through Netty's internal JNI
 * class. Instances require epoll. The descriptor stays open until {@link #close} is called.
 */
public final class NativeSocket {

    private final Socket socket;

    private NativeSocket(Socket socket) {
        this.socket = socket;
    }

    /** Opens a non-blocking Unix stream socket. */
    public static NativeSocket newUnix() {
        return new NativeSocket(Socket.newSocketDomain());
    }

    public static NativeSocket of(int descriptor) {
        return new NativeSocket(new Socket(descriptor));
    }

    public static NativeSocket of(UnixChannel channel) {
        return new NativeSocket((Socket) channel.fd());
    }

    /**
     * Closes a channel of any transport that has no event loop yet, for which {@link Channel#close}
     * would fail.
     */
    public static void closeUnregistered(Channel channel) {
        channel.unsafe().closeForcibly();
    }

    public int descriptor() {
        return socket.intValue();
    }

    /** Binds the socket without making it listen. */
    public void bind(SocketAddress address) throws IOException {
        socket.bind(address);
    }

    /** Starts connecting, and returns whether the connection was established immediately. */
    public boolean connect(SocketAddress address) throws IOException {
        return socket.connect(address);
    }

    /** Returns the address of an IP socket. */
    public InetSocketAddress localAddress() {
        return socket.localAddress();
    }

    /** Returns an integer option; see getsockopt(2). */
    public int intOption(int level, int name) throws IOException {
        return socket.getIntOpt(level, name);
    }

    /** Reads an option into the remaining bytes of a buffer; see getsockopt(2). */
    public void readOption(int level, int name, ByteBuffer value) throws IOException {
        socket.getRawOpt(level, name, value);
    }

    /** Sends a FIN without notifying the channel's pipeline. */
    public void shutdownOutput() throws IOException {
        socket.shutdown(false, true);
    }

    public void close() throws IOException {
        socket.close();
    }
}
