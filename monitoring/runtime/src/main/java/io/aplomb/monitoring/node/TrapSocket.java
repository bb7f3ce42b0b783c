package io.aplomb.monitoring.node;

import io.aplomb.monitoring.model.MonitorSettings.Traps;
import io.aplomb.monitoring.model.ServiceName;
import io.aplomb.monitoring.watch.Input;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** UDP listener for Mon traps as sent by Mon::Client. A datagram consists of {@code tag='value'} lines, with special characters escaped as in {@code \0a}. */
final class TrapSocket implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger("aplomb.mon");

    /** Mon's port, registered with IANA. */
    private static final int USUAL_PORT = 2583;

    private static final int LARGEST = 65_535;
    private static final Pattern LINE = Pattern.compile("(\\w+)='?(.*?)'?");
    private static final Pattern ESCAPED = Pattern.compile("\\\\([0-9a-f]{2})");

    private final DatagramSocket socket;
    private final TrapSenders senders;
    private final Consumer<Input.Trapped> taker;

    private TrapSocket(DatagramSocket socket, TrapSenders senders, Consumer<Input.Trapped> taker) {
        this.socket = socket;
        this.senders = senders;
        this.taker = taker;
    }

    /** Starts listening. @param taker receives the traps on the socket's thread */
    static TrapSocket open(Traps where, TrapSenders senders, Consumer<Input.Trapped> taker)
            throws IOException {
        int port = where.port() == 0 ? USUAL_PORT : where.port();
        InetSocketAddress address =
                where.address().isEmpty()
                        ? new InetSocketAddress(port)
                        : new InetSocketAddress(where.address(), port);
        try {
            TrapSocket traps = new TrapSocket(new DatagramSocket(address), senders, taker);
            Thread _ = Thread.ofVirtual().name("traps").start(traps::listen);
            return traps;
        } catch (IOException taken) {
            throw new IOException(
                    "cannot listen for traps on %s: %s; specify another port with -t"
                            .formatted(address, taken.getMessage()),
                    taken);
        }
    }

    private void listen() {
        DatagramPacket packet = new DatagramPacket(new byte[LARGEST], LARGEST);
        while (!socket.isClosed()) {
            try {
                packet.setLength(LARGEST);
                socket.receive(packet);
                take(packet);
            } catch (IOException failure) {
                if (!socket.isClosed()) {
                    LOG.warn("a trap was lost: {}", failure.toString());
                }
            }
        }
    }

    private void take(DatagramPacket packet) {
        String text = new String(packet.getData(), 0, packet.getLength(), StandardCharsets.UTF_8);
        Map<String, String> tags = tags(text);
        String from = packet.getAddress().getHostAddress();
        String user = tags.getOrDefault("usr", "");
        if (!senders.mayBe(from, user, tags.getOrDefault("pas", ""))) {
            LOG.warn("{} may not send traps as '{}'", from, user);
            return;
        }
        Optional<Input.Trapped> trap = trap(tags);
        if (trap.isEmpty()) {
            LOG.warn("trap from {} lacks a group, service or status", from);
            return;
        }
        LOG.info("trap from {} for {}", from, trap.get().service());
        taker.accept(trap.get());
    }

    private static Map<String, String> tags(String text) {
        Map<String, String> tags = new HashMap<>();
        for (String line : text.split("\n", -1)) {
            Matcher matcher = LINE.matcher(line);
            if (matcher.matches()) {
                String plain =
                        ESCAPED.matcher(matcher.group(2))
                                .replaceAll(
                                        code ->
                                                Matcher.quoteReplacement(
                                                        Character.toString(
                                                                HexFormat.fromHexDigits(
                                                                        code.group(1)))));
                tags.put(matcher.group(1), plain);
            }
        }
        return tags;
    }

    private static Optional<Input.Trapped> trap(Map<String, String> tags) {
        String status = tags.getOrDefault("sta", "");
        if (!status.matches("\\d{1,3}") || !tags.containsKey("grp") || !tags.containsKey("svc")) {
            return Optional.empty();
        }
        ServiceName name =
                new ServiceName(tags.getOrDefault("grp", ""), tags.getOrDefault("svc", ""));
        String summary = tags.getOrDefault("sum", "").stripTrailing();
        return Optional.of(
                new Input.Trapped(
                        name,
                        Integer.parseInt(status),
                        summary + "\n\n" + tags.getOrDefault("dtl", "")));
    }

    @Override
    public void close() {
        socket.close();
    }
}
