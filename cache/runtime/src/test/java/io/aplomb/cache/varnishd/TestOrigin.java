package io.aplomb.cache.varnishd;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.aplomb.testkit.Ports;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.zip.GZIPOutputStream;

/**
 * An origin server with two ports. A rule has the form {@code /prefix | status | Field: value |
 * body}. Without a body, the response describes the request, so that a transcript shows what was
 * fetched.
 */
final class TestOrigin implements AutoCloseable {
    private static final Pattern SHOWN =
            Pattern.compile("t-.*|cookie|authorization|accept-encoding|range|if-.*|surrogate-.*");

    static final long HUGE_BYTES = 10_000_000_000L;

    final int[] ports = {Ports.free(), Ports.free()};
    private final List<HttpServer> servers = new ArrayList<>();
    private final AtomicInteger count = new AtomicInteger();
    private volatile List<String> rules = List.of();

    /**
     * The version of {@code /huge}, a file of 10 GB whose bytes depend on it and on their offset.
     */
    volatile int version;

    final List<String> ranges = new CopyOnWriteArrayList<>();

    TestOrigin() throws IOException {
        for (int i = 0; i < ports.length; i++) {
            String name = i == 0 ? "one" : "two";
            HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", ports[i]), 0);
            server.createContext("/", exchange -> answer(exchange, name));
            server.createContext("/huge", this::answerRange);
            server.start();
            servers.add(server);
        }
    }

    void reset(List<String> newRules) {
        rules = List.copyOf(newRules);
        count.set(0);
    }

    private void answer(HttpExchange exchange, String name) throws IOException {
        try (exchange) {
            String target = exchange.getRequestURI().toString();
            String[] rule =
                    rules.stream()
                            .map(text -> text.split(" \\| ", -1))
                            .filter(parts -> target.startsWith(parts[0]))
                            .findFirst()
                            .orElse(new String[] {"/", "200"});
            Headers headers = exchange.getResponseHeaders();
            String text = target.startsWith("/health") ? "ok" : describe(exchange, name);
            for (String part : List.of(rule).subList(2, rule.length)) {
                if (part.matches("[\\w-]+: .*")) {
                    headers.add(part.split(": ", 2)[0], part.split(": ", 2)[1]);
                } else {
                    text = part;
                }
            }
            boolean unchanged =
                    headers.containsKey("ETag")
                            && headers.getFirst("ETag")
                                    .equals(exchange.getRequestHeaders().getFirst("If-None-Match"));
            byte[] body =
                    headers.containsKey("Content-Encoding")
                            ? gzip(text)
                            : text.getBytes(ISO_8859_1);
            boolean empty = unchanged || exchange.getRequestMethod().equals("HEAD");
            exchange.sendResponseHeaders(
                    unchanged ? 304 : Integer.parseInt(rule[1]), empty ? -1 : body.length);
            if (!empty) {
                exchange.getResponseBody().write(body);
            }
        }
    }

    static String hugePart(int version, long first, long last) {
        return LongStream.rangeClosed(first, last)
                .mapToObj(offset -> Character.toString('a' + (int) ((offset + version) % 23)))
                .collect(Collectors.joining());
    }

    private void answerRange(HttpExchange exchange) throws IOException {
        try (exchange) {
            String range = exchange.getRequestHeaders().getFirst("Range");
            ranges.add(range);
            String[] bounds = range.substring("bytes=".length()).split("-", 2);
            long first = Long.parseLong(bounds[0]);
            long last = Math.min(Long.parseLong(bounds[1]), HUGE_BYTES - 1);
            exchange.getResponseHeaders()
                    .add("Content-Range", "bytes " + first + "-" + last + "/" + HUGE_BYTES);
            exchange.getResponseHeaders().add("ETag", "\"" + version + "\"");
            exchange.getResponseHeaders().add("Cache-Control", "max-age=3600");
            exchange.sendResponseHeaders(206, last - first + 1);
            exchange.getResponseBody().write(hugePart(version, first, last).getBytes(ISO_8859_1));
        }
    }

    private String describe(HttpExchange exchange, String name) throws IOException {
        Map<String, List<String>> fields = new TreeMap<>();
        exchange.getRequestHeaders()
                .forEach((field, values) -> fields.put(field.toLowerCase(Locale.ROOT), values));
        fields.keySet().removeIf(field -> !SHOWN.matcher(field).matches());
        return "[%s #%d %s %s %s %s]"
                .formatted(
                        name,
                        count.incrementAndGet(),
                        exchange.getRequestMethod(),
                        exchange.getRequestURI(),
                        fields,
                        new String(exchange.getRequestBody().readAllBytes(), ISO_8859_1));
    }

    private static byte[] gzip(String text) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(bytes)) {
            out.write(text.getBytes(ISO_8859_1));
        }
        return bytes.toByteArray();
    }

    @Override
    public void close() {
        servers.forEach(server -> server.stop(0));
    }
}
