package io.aplomb.lab.demo;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;

/**
 * The web server of the lab {@code tp5}. It returns its name and address on {@code /}, and "ok" on
 * {@code /health}.
 */
final class DemoWebServer {

    private static final int BACKLOG = 1024;
    private static final Pattern GREETING = Pattern.compile("^Hello from ([\\w-]+)");

    private DemoWebServer() {}

    /**
     * Binds the port and serves in the background until the process exits.
     *
     * @throws IOException if the address cannot be bound
     */
    static void start(String name, String address, int port) throws IOException {
        HttpServer server =
                HttpServer.create(
                        new InetSocketAddress(InetAddress.getByName(address), port), BACKLOG);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext(
                "/",
                exchange -> respond(exchange, "Hello from %s at %s\n".formatted(name, address)));
        server.createContext("/health", exchange -> respond(exchange, "ok\n"));
        server.start();
    }

    /** Returns the name of the server that has sent a home page; nothing for any other page. */
    static Optional<String> nameIn(String page) {
        return GREETING.matcher(page).results().map(match -> match.group(1)).findFirst();
    }

    private static void respond(HttpExchange exchange, String text) throws IOException {
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", "text/plain; charset=utf-8");
        exchange.sendResponseHeaders(200, body.length);
        try (OutputStream out = exchange.getResponseBody()) {
            out.write(body);
        }
    }
}
