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
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;

/**
 * An origin server with two ports. A rule has the form {@code /prefix | status | Field: value |
 * body}. Without a body, the response describes the request, so that a transcript shows what was
 * fetched.
 */
final class TestOrigin implements AutoCloseable {
    private static final Pattern SHOWN =
            Pattern.compile("t-.*|cookie|authorization|accept-encoding|range|if-.*|surrogate-.*");

    final int[] ports = {Ports.free(), Ports.free()};
    private final List<HttpServer> servers = new ArrayList<>();
    private final AtomicInteger count = new AtomicInteger();
    private volatile List<String> rules = List.of();

    TestOrigin() throws IOException {
        for (int i = 0; i < ports.length; i++) {
            String name = i == 0 ? "one" : "two";
            HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", ports[i]), 0);
            server.createContext("/", exchange -> answer(exchange, name));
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
