package io.aplomb.lab.demo;

import io.aplomb.lab.machine.LabMachine;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Minimal HTTP client for a server on a lab machine, called from that machine. */
final class LocalHttp {

    private static final int TIMEOUT_MS = 1_000;

    private LocalHttp() {}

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
        try (SocketChannel channel = machine.call(SocketChannel::open);
                Socket socket = channel.socket()) {
            socket.setSoTimeout(TIMEOUT_MS);
            socket.connect(new InetSocketAddress(machine.address(), port), TIMEOUT_MS);
            String request = "GET %s %s\r\n\r\n".formatted(path, rest);
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            String response =
                    new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            int head = response.indexOf("\r\n\r\n");
            return head > 0 && response.matches("(?s)HTTP/1\\.[01] 200 .*")
                    ? Optional.of(response.substring(head).strip())
                    : Optional.empty();
        } catch (IOException unreachable) {
            return Optional.empty();
        }
    }
}
