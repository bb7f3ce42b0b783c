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

/** Player that acts as client, server and syslog server of a load balancer, following the steps of a transcript. */
final class TranscriptPlayer implements AutoCloseable {
    /** Reached only on failure. */
    private static final int PATIENCE_MS = 60_000;

    private static final String CLOSED = "<closed>";
    private static final String ANY_ADDRESS = "0x:";
    private static final Pattern ESCAPE = Pattern.compile("\\||\\\\x(..)|<(\\w)\\*(\\d+)>");

    private static final Pattern INCLUDED = Pattern.compile("@<(.*?)>");

    private final String name;
    private final Path folder;
    private final ScriptedServer origin = ScriptedServer.listening(Ports.free());
    private final DatagramSocket syslog = new DatagramSocket(0, InetAddress.getLoopbackAddress());

    private final List<Wire> clients = new ArrayList<>();
    private final Map<String, Wire> latest = new HashMap<>();
    private final List<Wire> servers = new ArrayList<>();

    TranscriptPlayer(String name, Path folder) throws IOException {
        this.name = name;
        this.folder = folder;
        syslog.setSoTimeout(PATIENCE_MS);
    }

    /** Replaces the placeholders in a text with this run's addresses. */
    String filled(String text) {
        return INCLUDED.matcher(text)
                .replaceAll(found -> pem(found.group(1)))
                .replace("@N", name)
                .replace("@F", "127.0.0.2:@P")
                .replace("@S", "127.0.0.1:@P")
                .replace("@P", Integer.toString(origin.port()))
                .replace("@L", Integer.toString(syslog.getLocalPort()))
                .replace("@R", "src/test/resources")
                .replace("@T", folder.toString());
    }

    void play(List<String> steps) throws IOException {
        for (String step : steps) {
            String[] words = step.split(" ", 3);
            String text = words.length < 3 ? "" : unescaped(filled(words[2]));
            switch (words[1]) {
                case "connects" -> connect(words[0]);
                case "sends" ->
                        wire(words[0])
                                .send(
                                        TranscriptFrames.isNotation(text)
                                                ? TranscriptFrames.octets(text)
                                                : text);
                case "gets" -> expect(wire(words[0]), text);
                case "finishes" -> wire(words[0]).finishSending();
                case "closes" -> wire(words[0]).close();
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

    private void connect(String who) {
        // The origin's port was free on every address.
        String address = who.equals("admin") ? "127.0.0.3" : "127.0.0.2";
        clients.add(ScriptedClient.connect(new InetSocketAddress(address, origin.port())));
        latest.put(who, clients.getLast());
    }

    private Wire wire(String who) {
        Wire client = latest.get(who);
        if (client != null) {
            return client;
        }
        int number = Integer.parseInt(who.substring("server".length()));
        while (servers.size() < number) {
            servers.add(origin.accept());
        }
        return servers.get(number - 1);
    }

    private static void expect(Wire wire, String text) {
        String octets = text.replace(CLOSED, "");
        if (text.contains(ANY_ADDRESS)) {
            assertThat(wire.readToEnd().replaceAll("0x\\p{XDigit}+:", ANY_ADDRESS))
                    .isEqualTo(octets);
            return;
        }
        if (TranscriptFrames.isNotation(octets)) {
            TranscriptFrames.expect(wire, octets);
        } else {
            assertThat(wire.read(octets.length())).isEqualTo(octets);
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
        return ESCAPE.matcher(text).replaceAll(found -> Matcher.quoteReplacement(meaning(found)));
    }

    private static String meaning(MatchResult escape) {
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
