package io.aplomb.cache.varnishd;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.aplomb.testkit.Ports;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/**
 * A client of a cache's HTTP port and management port, which works with Aplomb and with varnishd.
 */
class CacheUnderTest {
    /** Fields that depend on the time, the product or the framing. */
    private static final Pattern HIDDEN =
            Pattern.compile(
                    "(?i)(date|age|server|via|connection|content-length|transfer-encoding|accept-ranges|cache-status):.*");

    private static final int TIMEOUT_MS = 60_000;

    final int port = Ports.free();
    final int managementPort = Ports.free();

    List<String> arguments(String... more) {
        return Stream.concat(
                        Stream.of(
                                "-j",
                                "none",
                                "-F",
                                "-a",
                                "web=127.0.0.1:" + port,
                                "-T",
                                "127.0.0.1:" + managementPort,
                                "-i",
                                "cache1"),
                        Stream.of(more))
                .toList();
    }

    /** Runs a management command, and returns the status and the output. */
    String command(String line) throws IOException {
        try (Socket socket = connect(managementPort)) {
            InputStream in = socket.getInputStream();
            reply(in);
            socket.getOutputStream().write((line + "\n").getBytes(ISO_8859_1));
            return reply(in);
        }
    }

    private static String reply(InputStream in) throws IOException {
        String head = new String(in.readNBytes(13), ISO_8859_1);
        return head.substring(0, 4)
                + new String(
                                in.readNBytes(Integer.parseInt(head.substring(4).strip()) + 1),
                                ISO_8859_1)
                        .strip();
    }

    /** Sends {@code METHOD target | Field: value | body}, and returns a summary of the response. */
    String request(String host, String description) throws IOException {
        String[] parts = description.split(" \\| ", -1);
        StringBuilder head =
                new StringBuilder(
                        parts[0]
                                + " HTTP/1.1\r\nConnection: close\r\n"
                                + (description.contains("| Host:")
                                        ? ""
                                        : "Host: " + host + "\r\n"));
        String body = "";
        for (String part : List.of(parts).subList(1, parts.length)) {
            boolean field = part.matches("[\\w.-]+:.*");
            body = field ? body : part;
            head.append(field ? part : "Content-Length: " + part.length()).append("\r\n");
        }
        try (Socket socket = connect(port)) {
            socket.getOutputStream().write((head + "\r\n" + body).getBytes(ISO_8859_1));
            return summary(new String(socket.getInputStream().readAllBytes(), ISO_8859_1));
        }
    }

    private static String summary(String response) throws IOException {
        String[] message = response.split("\r\n\r\n", 2);
        if (message.length < 2) {
            return "no response: " + response;
        }
        List<String> lines = message[0].lines().toList();
        String head = message[0].toLowerCase(Locale.ROOT);
        String body =
                head.contains("transfer-encoding: chunked") ? unchunk(message[1]) : message[1];
        if (head.contains("content-encoding: gzip") && !body.isEmpty()) {
            body =
                    new String(
                            new GZIPInputStream(new ByteArrayInputStream(body.getBytes(ISO_8859_1)))
                                    .readAllBytes(),
                            ISO_8859_1);
        }
        Stream<String> fields =
                lines.stream()
                        .skip(1)
                        .filter(line -> !HIDDEN.matcher(line).matches())
                        .map(CacheUnderTest::normalized)
                        .filter(line -> !line.isEmpty())
                        .sorted();
        return Stream.of(
                        Stream.of(lines.getFirst().substring(9)),
                        fields,
                        Stream.of(body.startsWith("<!DOCTYPE") ? "(built-in page)" : body))
                .flatMap(each -> each)
                .collect(Collectors.joining(" | "))
                .strip();
    }

    /** X-Varnish has two numbers for a hit. */
    private static String normalized(String field) {
        String name = field.substring(0, field.indexOf(':')).toLowerCase(Locale.ROOT);
        String value = field.substring(name.length() + 1).strip();
        return name.equals("x-varnish")
                ? (value.contains(" ") ? "(hit)" : "")
                : name + ": " + value;
    }

    private static String unchunk(String chunks) {
        StringBuilder body = new StringBuilder();
        int at = 0;
        while (at < chunks.length()) {
            int data = chunks.indexOf("\r\n", at) + 2;
            int length = Integer.parseInt(chunks.substring(at, data - 2), 16);
            if (length == 0) {
                return body.toString();
            }
            body.append(chunks, data, data + length);
            at = data + length + 2;
        }
        return chunks.isEmpty() ? "" : body + "(truncated)";
    }

    private static Socket connect(int target) throws IOException {
        Socket socket = new Socket("127.0.0.1", target);
        socket.setSoTimeout(TIMEOUT_MS);
        return socket;
    }
}
