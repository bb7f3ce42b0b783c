package io.aplomb.lab.cli;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;

/**
 * Client and server of a lab's control protocol. A request is a list of NUL-terminated arguments;
 * the reply is the exit code on one line, followed by a message.
 */
final class LabControlProtocol {
    private static final int MAX_REQUEST_BYTES = 64 << 10;

    private LabControlProtocol() {}

    /**
     * The reply to a request.
     *
     * @param text the message, without a trailing newline
     */
    record LabReply(int exitCode, String text) {}

    /** Sends a request and waits for the reply. */
    static LabReply ask(Path socket, List<String> arguments) throws IOException {
        try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            var out = Channels.newOutputStream(channel);
            out.write((String.join("\0", arguments) + "\0").getBytes(StandardCharsets.UTF_8));
            channel.shutdownOutput();
            String reply =
                    new String(
                            Channels.newInputStream(channel).readAllBytes(),
                            StandardCharsets.UTF_8);
            int line = reply.indexOf('\n');
            if (line < 0) {
                throw new IOException("the lab has ended");
            }
            return new LabReply(
                    Integer.parseInt(reply.substring(0, line)), reply.substring(line + 1));
        }
    }

    /** Serves requests on a new socket until the returned channel is closed. */
    static ServerSocketChannel serve(Path socket, Function<List<String>, LabReply> handler)
            throws IOException {
        ServerSocketChannel listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        listener.bind(UnixDomainSocketAddress.of(socket));
        Thread.ofVirtual().name("lab-orders").start(() -> accept(listener, handler));
        return listener;
    }

    private static void accept(
            ServerSocketChannel listener, Function<List<String>, LabReply> handler) {
        while (listener.isOpen()) {
            try {
                SocketChannel channel = listener.accept();
                Thread.ofVirtual().start(() -> handle(channel, handler));
            } catch (IOException closed) {
                // The lab is shutting down, or the client has disconnected.
            }
        }
    }

    private static void handle(SocketChannel channel, Function<List<String>, LabReply> handler) {
        try (channel) {
            byte[] request = Channels.newInputStream(channel).readNBytes(MAX_REQUEST_BYTES);
            String arguments = new String(request, StandardCharsets.UTF_8);
            if (arguments.endsWith("\0")) {
                LabReply reply =
                        handler.apply(
                                List.of(
                                        arguments
                                                .substring(0, arguments.length() - 1)
                                                .split("\0", -1)));
                Channels.newOutputStream(channel)
                        .write(
                                (reply.exitCode() + "\n" + reply.text())
                                        .getBytes(StandardCharsets.UTF_8));
            }
        } catch (IOException gone) {
            // The client did not wait for the reply.
        }
    }
}
