package io.aplomb.testkit;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;

/** The file of a Unix socket that refuses connections, such as a killed process leaves. */
public final class StaleSocket {
    private StaleSocket() {}

    /**
     * Creates the file. The socket never listens, because a child that another test is forking
     * would inherit it, and it would then accept connections after it has been closed. Thread-safe.
     */
    public static void create(Path file) throws IOException {
        try (SocketChannel socket = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            socket.bind(UnixDomainSocketAddress.of(file));
        }
    }
}
