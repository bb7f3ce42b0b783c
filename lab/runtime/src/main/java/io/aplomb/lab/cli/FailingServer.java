package io.aplomb.lab.cli;

import io.aplomb.platform.drill.run.RequestLoad;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The HTTP server that takes the place of a failing instance. It answers a drill's requests with
 * the status 500, and all others, such as health checks, with 200. Thread-safe.
 */
final class FailingServer {
    private static final int TIMEOUT_MS = 10_000;

    /** More lines than a balancer accepts in a request's header. */
    private static final int MAX_LINES = 200;

    private FailingServer() {}

    /** Serves the connections of a socket in the background, until it is closed. */
    static void start(ServerSocket listener) {
        Thread.ofVirtual().start(() -> accept(listener));
    }

    private static void accept(ServerSocket listener) {
        try {
            while (!listener.isClosed()) {
                Socket socket = listener.accept();
                Thread.ofVirtual().start(() -> answer(socket));
            }
        } catch (IOException closed) {
            // The fault has ended.
        }
    }

    private static void answer(Socket socket) {
        try (socket) {
            socket.setSoTimeout(TIMEOUT_MS);
            List<String> header =
                    new BufferedReader(
                                    new InputStreamReader(
                                            socket.getInputStream(), StandardCharsets.ISO_8859_1))
                            .lines()
                            .limit(MAX_LINES)
                            .takeWhile(line -> !line.isEmpty())
                            .toList();
            String status =
                    header.stream().anyMatch(RequestLoad.USER_AGENT::equalsIgnoreCase)
                            ? "500 Internal Server Error"
                            : "200 OK";
            socket.getOutputStream()
                    .write(
                            "HTTP/1.1 %s\r\nContent-Length: 0\r\nConnection: close\r\n\r\n"
                                    .formatted(status)
                                    .getBytes(StandardCharsets.ISO_8859_1));
        } catch (IOException | UncheckedIOException gone) {
            // The client did not wait for the response.
        }
    }
}
