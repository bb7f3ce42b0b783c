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
 * How a lab is spoken to: the words of an order, each ended by a zero; then the exit code in a
 * line, and text for people.
 */
final class LabLine {
    private static final int ORDER_LIMIT_BYTES = 64 << 10;

    private LabLine() {}

    /**
     * What came of an order.
     *
     * @param text without a newline at its end
     */
    record Answer(int exitCode, String text) {}

    /** Gives an order and waits for the answer. */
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

    /** Takes orders at a new socket; closing it ends that. */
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
                // The lab ends, or whoever asked has gone.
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
            // Whoever asked did not wait.
        }
    }
}
