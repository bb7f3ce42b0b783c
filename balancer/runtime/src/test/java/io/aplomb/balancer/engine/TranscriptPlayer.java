package io.aplomb.balancer.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.Ports;
import io.aplomb.testkit.ScriptedClient;
import io.aplomb.testkit.ScriptedServer;
import io.aplomb.testkit.Wire;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Player that acts as client, server and syslog server of a load balancer, following the steps of a
 * transcript.
 */
final class TranscriptPlayer implements AutoCloseable {
    /** Reached only on failure. */
    private static final int TIMEOUT_MS = 60_000;

    private static final String CLOSED = "<closed>";
    private static final String ANY_ADDRESS = "0x:";
    private static final Pattern ESCAPE = Pattern.compile("\\||\\\\x(..)|<(\\w)\\*(\\d+)>");

    private static final Pattern INCLUDED = Pattern.compile("@<(.*?)>");

    private final String name;
    private final Path directory;
    private final ScriptedServer origin = ScriptedServer.listening(Ports.free());
    private final DatagramSocket syslog = new DatagramSocket(0, InetAddress.getLoopbackAddress());

    private final List<Wire> clients = new ArrayList<>();
    private final Map<String, Wire> latest = new HashMap<>();
    private final List<Wire> servers = new ArrayList<>();

    TranscriptPlayer(String name, Path directory) throws IOException {
        this.name = name;
        this.directory = directory;
        syslog.setSoTimeout(TIMEOUT_MS);
    }

    /** Replaces the placeholders in a text with this run's addresses. */
    String expand(String text) {
        return INCLUDED.matcher(text)
                .replaceAll(found -> pem(found.group(1)))
                .replace("@N", name)
                .replace("@F", "127.0.0.2:@P")
                .replace("@S", "127.0.0.1:@P")
                .replace("@P", Integer.toString(origin.port()))
                .replace("@L", Integer.toString(syslog.getLocalPort()))
                .replace("@R", "src/test/resources")
                .replace("@T", directory.toString());
    }

    void play(List<String> steps) throws IOException {
        for (String step : steps) {
            String[] tokens = step.split(" ", 3);
            String text = tokens.length < 3 ? "" : unescaped(expand(tokens[2]));
            switch (tokens[1]) {
                case "connects" -> connect(tokens[0]);
                case "sends" ->
                        wire(tokens[0])
                                .send(
                                        TranscriptFrames.isNotation(text)
                                                ? TranscriptFrames.toWire(text)
                                                : text);
                case "gets" -> expect(wire(tokens[0]), text);
                case "finishes" -> wire(tokens[0]).finishSending();
                case "closes" -> wire(tokens[0]).close();
                case "has" -> assertThat(nextLogLine()).isEqualTo(text);
                default -> throw new IllegalArgumentException(step);
            }
        }
    }

    @Override
    public void close() {
        clients.forEach(Wire::close);

        servers.forEach(Wire::close);
        origin.close();
        syslog.close();
    }

    private void connect(String actor) {
        // The origin's port was free on every address.
        String address = actor.equals("admin") ? "127.0.0.3" : "127.0.0.2";
        clients.add(ScriptedClient.connect(new InetSocketAddress(address, origin.port())));
        latest.put(actor, clients.getLast());
    }

    private Wire wire(String actor) {
        Wire client = latest.get(actor);
        if (client != null) {
            return client;
        }
        int number = Integer.parseInt(actor.substring("server".length()));
        while (servers.size() < number) {
            servers.add(origin.accept());
        }
        return servers.get(number - 1);
    }

    private static void expect(Wire wire, String text) {
        String expected = text.replace(CLOSED, "");
        if (text.contains(ANY_ADDRESS)) {
            assertThat(wire.readToEnd().replaceAll("0x\\p{XDigit}+:", ANY_ADDRESS))
                    .isEqualTo(expected);
            return;
        }
        if (TranscriptFrames.isNotation(expected)) {
            TranscriptFrames.expect(wire, expected);
        } else {
            assertThat(wire.read(expected.length())).isEqualTo(expected);
        }
        if (text.endsWith(CLOSED)) {
            wire.expectEnd();
        }
    }

    private String nextLogLine() throws IOException {
        DatagramPacket packet = new DatagramPacket(new byte[Short.MAX_VALUE], Short.MAX_VALUE);
        syslog.receive(packet);
        return new String(packet.getData(), 0, packet.getLength(), StandardCharsets.ISO_8859_1)
                .stripTrailing()
                .replaceAll("duration: \\d+ms", "duration: Nms");
    }

    private static String unescaped(String text) {
        return ESCAPE.matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(decodeEscape(found)));
    }

    private static String decodeEscape(MatchResult escape) {
        if (escape.group(1) != null) {
            return Character.toString(Integer.parseInt(escape.group(1), 16));
        }
        return escape.group(2) == null
                ? "\r\n"
                : escape.group(2).repeat(Integer.parseInt(escape.group(3)));
    }

    private static String pem(String file) {
        try {
            return Files.readString(Path.of("src/test/resources/pki", file));
        } catch (IOException missing) {
            throw new UncheckedIOException(missing);
        }
    }
}
