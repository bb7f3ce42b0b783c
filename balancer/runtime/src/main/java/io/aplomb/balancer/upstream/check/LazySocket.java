package io.aplomb.balancer.upstream.check;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import org.jspecify.annotations.Nullable;

/**
 * Socket that connects on first use. Generating the keys for a TLS ClientHello is slow in a freshly
 * started JVM, and a server that inspects the ClientHello does not wait that long after accepting.
 */
final class LazySocket extends Socket {

    /** Opens the underlying connection. */
    interface Opener {
        Socket open() throws CheckFailure;
    }

    private final Opener opener;
    private final int port;
    private @Nullable Socket opened;
    private @Nullable CheckFailure failure;

    LazySocket(int port, Opener opener) {
        this.port = port;
        this.opener = opener;
    }

    /** Returns the reason why connecting failed, or null. */
    @Nullable CheckFailure failure() {
        return failure;
    }

    private Socket connected() throws SocketException {
        if (opened == null && failure == null) {
            try {
                opened = opener.open();
            } catch (CheckFailure e) {
                failure = e;
            }
        }
        if (opened == null) {
            throw new SocketException("not connected");
        }
        return opened;
    }

    @Override
    public InputStream getInputStream() {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                return connected().getInputStream().read();
            }

            @Override
            public int read(byte[] into, int offset, int length) throws IOException {
                return connected().getInputStream().read(into, offset, length);
            }

            @Override
            public int available() throws IOException {
                return opened == null ? 0 : opened.getInputStream().available();
            }
        };
    }

    @Override
    public OutputStream getOutputStream() {
        return new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                connected().getOutputStream().write(value);
            }

            @Override
            public void write(byte[] from, int offset, int length) throws IOException {
                connected().getOutputStream().write(from, offset, length);
            }
        };
    }

    @Override
    public boolean isConnected() {
        return true;
    }

    @Override
    public @Nullable InetAddress getInetAddress() {
        return null;
    }

    @Override
    public int getPort() {
        return port;
    }

    @Override
    public void setSoTimeout(int timeout) throws SocketException {
        if (opened != null) {
            opened.setSoTimeout(timeout);
        }
    }

    @Override
    public int getSoTimeout() throws SocketException {
        return opened == null ? 0 : opened.getSoTimeout();
    }

    /**
     * Overridden because the JDK calls this before closing, and the default would open a
     * descriptor.
     */
    @Override
    public int getSoLinger() {
        return -1;
    }

    @Override
    public void shutdownInput() throws IOException {
        if (opened != null) {
            opened.shutdownInput();
        }
    }

    @Override
    public void shutdownOutput() throws IOException {
        if (opened != null) {
            opened.shutdownOutput();
        }
    }

    @Override
    public void close() throws IOException {
        super.close();
        if (opened != null) {
            opened.close();
        }
    }
}
