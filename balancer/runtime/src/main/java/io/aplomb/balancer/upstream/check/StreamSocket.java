package io.aplomb.balancer.upstream.check;

import io.aplomb.balancer.transport.BlockingStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Adapter from a {@code BlockingDialer} connection to a {@link Socket}, on which the JDK's TLS can
 * be layered.
 */
final class StreamSocket extends Socket {
    private final BlockingStream stream;
    private int timeoutMs;

    StreamSocket(BlockingStream stream) {
        this.stream = stream;
    }

    @Override
    public InputStream getInputStream() {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
            }

            @Override
            public int read(byte[] into, int offset, int length) throws IOException {
                byte[] part = new byte[length];
                int count = stream.read(part, 0, timeoutMs);
                System.arraycopy(part, 0, into, offset, Math.max(0, count));
                return count;
            }
        };
    }

    @Override
    public OutputStream getOutputStream() {
        return new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                stream.write(new byte[] {(byte) value}, timeoutMs);
            }

            @Override
            public void write(byte[] from, int offset, int length) throws IOException {
                stream.write(Arrays.copyOfRange(from, offset, offset + length), timeoutMs);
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
        return 0;
    }

    @Override
    public void setSoTimeout(int timeout) {
        timeoutMs = timeout;
    }

    @Override
    public int getSoTimeout() {
        return timeoutMs;
    }

    @Override
    public void close() throws IOException {
        stream.close();
        super.close();
    }
}
