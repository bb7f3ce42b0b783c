package io.aplomb.databases.server;

import io.aplomb.host.account.SystemAccount;
import io.aplomb.host.file.PinnedFile;
import io.aplomb.linux.SystemError;
import io.aplomb.linux.UserDatabase;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketTimeoutException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import jdk.net.ExtendedSocketOptions;

/**
 * The part of {@link Socket} that JDBC drivers use, on a Unix socket. The JDK has only channels for
 * those, which lack a read timeout. An interrupt ends a blocked call. One thread at a time may use
 * it.
 */
final class UnixSocket extends Socket {
    private static final Set<String> SERVER_ACCOUNTS =
            Set.of("postgres", "mysql", "valkey", "redis");

    private final Path path;
    private final Selector selector = Selector.open();
    private volatile SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX);
    private volatile int timeoutMs;

    UnixSocket(Path path) throws IOException {
        this.path = path;
    }

    /**
     * Connects to the socket file, whatever the address is. A full backlog counts as a timeout.
     *
     * <p>The socket must be the server's. The daemon must not talk to another of root's services
     * through a link that the server's account has planted, nor to a local user who has taken the
     * name of the socket.
     */
    @Override
    public void connect(SocketAddress ignored, int limitMs) throws IOException {
        try {
            connectTo(path);
            UserPrincipal peer = channel.getOption(ExtendedSocketOptions.SO_PEERCRED).user();
            if (!isServerAccount(peer) && SystemAccount.canSwitch()) {
                reconnectToActivatedSocket(peer);
            }
        } catch (IOException failed) {
            close();
            throw SystemError.EAGAIN.matches(failed)
                    ? new SocketTimeoutException("the server accepts no connections")
                    : failed;
        }
    }

    private void connectTo(Path file) throws IOException {
        channel.configureBlocking(false);
        if (!channel.connect(UnixDomainSocketAddress.of(file))) {
            await(SelectionKey.OP_CONNECT);
            channel.finishConnect();
        }
    }

    /**
     * Connects to a socket that systemd has created for the server (systemd.socket(5), SocketUser).
     * Its peer is root, but its file belongs to the server's account. The first connection may have
     * reached another file than the one that is examined here, so it is not used.
     */
    private void reconnectToActivatedSocket(UserPrincipal peer) throws IOException {
        try (PinnedFile file = PinnedFile.of(path)) {
            if (!isServerAccount(Files.getOwner(file.path()))) {
                throw new IOException(
                        "%s is a socket of the user %s, and not the server's"
                                .formatted(path, peer.getName()));
            }
            channel.close();
            channel = SocketChannel.open(StandardProtocolFamily.UNIX);
            connectTo(file.path());
        }
    }

    private boolean isServerAccount(UserPrincipal user) throws IOException {
        UserPrincipalLookupService users = path.getFileSystem().getUserPrincipalLookupService();
        for (String name : SERVER_ACCOUNTS) {
            if (UserDatabase.user(name).isPresent()
                    && users.lookupPrincipalByName(name).equals(user)) {
                return true;
            }
        }
        return false;
    }

    private void await(int operation) throws IOException {
        channel.register(selector, operation);
        long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        while (selector.select(_ -> {}, timeoutMs) == 0) {
            if (Thread.currentThread().isInterrupted()) {
                throw new InterruptedIOException("interrupted");
            }
            if (timeoutMs > 0 && System.nanoTime() - deadlineNs >= 0) {
                throw new SocketTimeoutException("the server does not answer");
            }
        }
    }

    @Override
    public InputStream getInputStream() {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
            }

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                ByteBuffer buffer = ByteBuffer.wrap(bytes, offset, length);
                int count = channel.read(buffer);
                while (count == 0 && length > 0) {
                    await(SelectionKey.OP_READ);
                    count = channel.read(buffer);
                }
                return count;
            }
        };
    }

    @Override
    public OutputStream getOutputStream() {
        return new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                ByteBuffer buffer = ByteBuffer.wrap(bytes, offset, length);
                while (buffer.hasRemaining()) {
                    if (channel.write(buffer) == 0) {
                        await(SelectionKey.OP_WRITE);
                    }
                }
            }
        };
    }

    @Override
    public void setSoTimeout(int limitMs) {
        timeoutMs = limitMs;
    }

    @Override
    public int getSoTimeout() {
        return timeoutMs;
    }

    @Override
    public boolean isConnected() {
        return channel.isConnected();
    }

    @Override
    public void close() throws IOException {
        try (selector;
                SocketChannel _ = channel) {
            super.close();
        }
    }
}
