package io.aplomb.balancer.engine;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.aplomb.testkit.Ports;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * Test servers that respond with their name and the request they received. A path containing {@code
 * die} gets no response, {@code slow} no timely response, {@code busy} a 503, {@code moved} a
 * redirect, and {@code cookie} a cookie.
 */
final class EchoServers implements AutoCloseable {

    private static final List<String> NAMES = List.of("ONE", "TWO", "THREE", "FOUR");
    private static final int MAX_BACKLOG_ATTEMPTS = 100;
    private static final int TIMEOUT_MS = 20_000;

    /** Response fields in which the two programs may differ, and hop-by-hop fields. */
    private static final List<String> IGNORED_FIELDS =
            List.of(
                    "date",
                    "server",
                    "connection",
                    "content-length",
                    "content-type",
                    "keep-alive",
                    "cache-control",
                    "transfer-encoding",
                    "etag",
                    "last-modified",
                    "accept-ranges");

    private final Map<String, String> addresses = new LinkedHashMap<>();
    private final List<Closeable> unanswered = new ArrayList<>();
    private final CountDownLatch closing = new CountDownLatch(1);
    private final List<HttpServer> servers = new ArrayList<>();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    static EchoServers start() throws IOException {
        EchoServers all = new EchoServers();
        for (String name : NAMES) {
            HttpServer server =
                    HttpServer.create(
                            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            server.createContext("/", exchange -> all.respond(name, exchange));
            server.setExecutor(all.threads);
            server.start();
            all.servers.add(server);
            all.addresses.put(name, "127.0.0.1:" + server.getAddress().getPort());
        }
        all.addresses.put("FULL", all.full());
        all.addresses.put("DEAD", "127.0.0.1:" + Ports.free());
        return all;
    }

    /**
     * Starts a server whose backlog is full, so that connections are neither established nor
     * refused.
     */
    private String full() throws IOException {
        ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        unanswered.add(server);
        for (int i = 0; i < MAX_BACKLOG_ATTEMPTS; i++) {
            Socket client = new Socket();
            unanswered.add(client);
            try {
                client.connect(server.getLocalSocketAddress(), 200);
            } catch (SocketTimeoutException _) {
                return "127.0.0.1:" + server.getLocalPort();
            }
        }
        throw new IOException("the backlog never fills");
    }

    /** Replaces the server names in a configuration with addresses. */
    String withAddresses(String configuration) {
        String text = configuration;
        for (Map.Entry<String, String> each : addresses.entrySet()) {
            text = text.replace(each.getKey(), each.getValue());
        }
        return text;
    }

    /** Waits for the end of the test. */
    private boolean awaitEndOfTest() {
        try {
            return closing.await(TIMEOUT_MS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    private void respond(String name, HttpExchange exchange) throws IOException {
        try (exchange) {
            String uri = exchange.getRequestURI().toString();
            exchange.getRequestBody().readAllBytes();
            if (uri.contains("die") || (uri.contains("slow") && awaitEndOfTest())) {
                return;
            }
            StringBuilder seen = new StringBuilder();
            seen.append(name).append(' ').append(exchange.getRequestMethod()).append(' ');
            seen.append(uri).append('\n');
            Map<String, List<String>> fields = new TreeMap<>(exchange.getRequestHeaders());
            for (Map.Entry<String, List<String>> each : fields.entrySet()) {
                String field = each.getKey();
                String values = each.getValue().toString();
                seen.append(field.toLowerCase(Locale.ROOT)).append(": ");
                boolean any = field.equalsIgnoreCase("connection");
                seen.append(any ? values.toLowerCase(Locale.ROOT) : values).append('\n');
            }
            if (uri.contains("moved")) {
                String host = exchange.getRequestHeaders().getFirst("Host");
                exchange.getResponseHeaders().set("Location", "http://" + host + "/two/x?a=b");
            }
            if (uri.contains("cookie")) {
                exchange.getResponseHeaders()
                        .set("Set-Cookie", "a=b; Path=/inner/x; Domain=inner.example");
            }
            exchange.getResponseHeaders().set("X-Powered-By", "echo");
            byte[] body = seen.toString().getBytes(StandardCharsets.UTF_8);
            int status = uri.contains("busy") ? 503 : uri.contains("moved") ? 302 : 200;
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    /**
     * Sends a request written in a configuration's notation, and returns a summary of the response.
     */
    String send(int port, String request) throws IOException {
        List<String> parts = List.of(request.split(" \\| "));
        StringBuilder head = new StringBuilder(parts.getFirst()).append(" HTTP/1.1\r\n");
        List<String> fields = parts.subList(1, parts.size());
        fields.forEach(field -> head.append(field).append("\r\n"));
        if (fields.stream().noneMatch(field -> field.startsWith("Host:"))) {
            head.append("Host: a.example\r\n");
        }
        int length =
                fields.stream()
                        .filter(field -> field.startsWith("Content-Length: "))
                        .mapToInt(field -> Integer.parseInt(field.substring(16)))
                        .sum();
        boolean upgrades = fields.stream().anyMatch(field -> field.startsWith("Upgrade:"));
        head.append("Connection: close").append(upgrades ? ", upgrade" : "").append("\r\n\r\n");
        head.append("x".repeat(length));
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(TIMEOUT_MS);
            socket.getOutputStream().write(head.toString().getBytes(StandardCharsets.ISO_8859_1));
            String response =
                    new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
            return withNames(summary(response), port);
        }
    }

    private static String summary(String response) {
        if (response.isEmpty()) {
            return "closed\n";
        }
        int end = response.indexOf("\r\n\r\n");
        List<String> lines = response.substring(0, end).lines().toList();
        String status = lines.getFirst().split(" ")[1];
        TreeSet<String> fields = new TreeSet<>();
        for (String line : lines.subList(1, lines.size())) {
            String name = line.substring(0, line.indexOf(':')).toLowerCase(Locale.ROOT);
            if (!IGNORED_FIELDS.contains(name)) {
                fields.add(name + line.substring(name.length()));
            }
        }
        // The two programs word their built-in pages differently.
        String body = response.substring(end + 4);
        boolean own = body.startsWith("<html>") || body.isEmpty();
        return status + "\n" + String.join("\n", fields) + "\n" + (own ? "" : body);
    }

    private String withNames(String text, int port) {
        String result = text.replace("127.0.0.1:" + port, "HERE").replace(":" + port, ":HERE");
        for (Map.Entry<String, String> each : addresses.entrySet()) {
            result = result.replace(each.getValue(), each.getKey());
        }
        return result;
    }

    static void awaitPort(int port, Process process, Path log)
            throws IOException, InterruptedException {
        for (int tries = 0; tries < TIMEOUT_MS / 20; tries++) {
            try (Socket _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
                return;
            } catch (IOException _) {
                if (process.waitFor(20, TimeUnit.MILLISECONDS)) {
                    break;
                }
            }
        }
        throw new AssertionError("the server did not start: " + Files.readString(log));
    }

    @Override
    public void close() throws IOException {
        for (Closeable each : unanswered) {
            each.close();
        }
        closing.countDown();
        servers.forEach(server -> server.stop(0));
        threads.close();
    }
}
