package io.aplomb.lab.demo;

import io.aplomb.lab.machine.LabMachine;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;

/** Minimal HTTP client for a server on a lab machine, called from that machine. */
final class LocalHttp {

    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private LocalHttp() {}

    /**
     * A response.
     *
     * @param isOk whether its status is 200
     */
    record Response(boolean isOk, String body) {}

    /** Returns the response body if the status is 200; otherwise empty. */
    static Optional<String> fetch(LabMachine machine, int port, String path) {
        return fetch(machine, port, path, "HTTP/1.0");
    }

    /**
     * Like {@link #fetch(LabMachine, int, String)}, with more of the request's head.
     *
     * @param rest the version and the header fields, without the last line terminator
     */
    static Optional<String> fetch(LabMachine machine, int port, String path, String rest) {
        try {
            return Optional.of(get(machine, port, path + " " + rest, TIMEOUT))
                    .filter(Response::isOk)
                    .map(Response::body);
        } catch (IOException unreachable) {
            return Optional.empty();
        }
    }

    /**
     * Sends a GET request.
     *
     * @param head the request's head after the method, without the last line terminator
     */
    static Response get(LabMachine machine, int port, String head, Duration timeout)
            throws IOException {
        try (SocketChannel channel = machine.call(SocketChannel::open);
                Socket socket = channel.socket()) {
            int timeoutMs = Math.toIntExact(timeout.toMillis());
            socket.setSoTimeout(timeoutMs);
            socket.connect(new InetSocketAddress(machine.address(), port), timeoutMs);
            String request = "GET %s\r\n\r\n".formatted(head);
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            String response =
                    new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            int end = response.indexOf("\r\n\r\n");
            if (end < 0) {
                throw new IOException("the response is incomplete");
            }
            return new Response(
                    response.matches("(?s)HTTP/1\\.[01] 200 .*"), response.substring(end).strip());
        }
    }
}
