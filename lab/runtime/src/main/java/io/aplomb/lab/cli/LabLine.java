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

/** Client and server of a lab's control protocol. A request is a list of NUL-terminated arguments; the reply is the exit code on one line, followed by a message. */
final class LabLine {
    private static final int ORDER_LIMIT_BYTES = 64 << 10;

    private LabLine() {}

    /** The reply to a request. @param text the message, without a trailing newline */
    record Answer(int exitCode, String text) {}

    /** Sends a request and waits for the reply. */
    static Answer ask(Path socket, List<String> words) throws IOException {
        try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            var out = Channels.newOutputStream(channel);
            out.write((String.join("\0", words) + "\0").getBytes(StandardCharsets.UTF_8));
            channel.shutdownOutput();
            String answer =
                    new String(
                            Channels.newInputStream(channel).readAllBytes(),
                            StandardCharsets.UTF_8);
            int line = answer.indexOf('\n');
            if (line < 0) {
                throw new IOException("the lab has ended");
            }
            return new Answer(
                    Integer.parseInt(answer.substring(0, line)), answer.substring(line + 1));
        }
    }

    /** Serves requests on a new socket until the returned channel is closed. */
    static ServerSocketChannel serve(Path socket, Function<List<String>, Answer> orders)
            throws IOException {
        ServerSocketChannel listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        var _ = listener.bind(UnixDomainSocketAddress.of(socket));
        Thread _ = Thread.ofVirtual().name("lab-orders").start(() -> accept(listener, orders));
        return listener;
    }

    private static void accept(
            ServerSocketChannel listener, Function<List<String>, Answer> orders) {
        while (listener.isOpen()) {
            try {
                SocketChannel channel = listener.accept();
                Thread _ = Thread.ofVirtual().start(() -> answer(channel, orders));
            } catch (IOException closed) {
                // The lab is shutting down, or the client has disconnected.
            }
        }
    }

    private static void answer(SocketChannel channel, Function<List<String>, Answer> orders) {
        try (channel) {
            byte[] order = Channels.newInputStream(channel).readNBytes(ORDER_LIMIT_BYTES);
            String words = new String(order, StandardCharsets.UTF_8);
            if (words.endsWith("\0")) {
                Answer answer =
                        orders.apply(
                                List.of(words.substring(0, words.length() - 1).split("\0", -1)));
                Channels.newOutputStream(channel)
                        .write(
                                (answer.exitCode() + "\n" + answer.text())
                                        .getBytes(StandardCharsets.UTF_8));
            }
        } catch (IOException gone) {
            // The client did not wait for the reply.
        }
    }
}
